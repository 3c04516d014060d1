import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import { wholeSummary } from '../testing/whole-summary.ts';
import { type Patch, type PaxosExample, patchedExample, wrongRules } from './testing/broken-examples.ts';

const wrong = wrongRules['fast-paxos'];

/** Runs a command on a copy of an example. */
async function simulate(command: string, patch?: Patch, example: PaxosExample = 'fast-paxos') {
  const store = testFolder('ballotproof-paxos-');
  const options = ['--system', patchedExample(example, store, patch), '--environment', 'sim', '--store', store];
  return { store, ...(await callBallotproof(...command.split(' '), ...options, '--seed', '1')) };
}

function staged(fault: string, windows: number): string {
  const timing = `--nemesis-interval 4 --time-limit ${4 * windows}`;
  return `run register --nemesis quorum:${fault} ${timing} --rate 10 --concurrency 4n --op-timeout 2`;
}

// `npm run bench -- rules` has more wrong rules, with `quorum certify`.
describe('the fast example in the simulator', { tags: ['simulator', 'python3'] }, () => {
  test.each([
    ['contested-classic', 'pick the commonest value', 'olderInMajority'],
    ['contested-fast', 'want one vote too many', 'splitVotes'],
  ] as const)('%s convicts nodes that %s, and the picks are counted', async (fault, rule, kind) => {
    const { status, stdout, store } = await simulate(staged(fault, 1), wrong[rule]);
    expect([status, wholeSummary(stdout)]).toEqual([1, expect.stringContaining('two values are chosen')]);
    const { facts } = JSON.parse(readFileSync(join(store, 'latest', 'results.json'), 'utf8'));
    expect(facts.contestedPicks[kind]).toBeGreaterThan(0);
  });

  test('restart-promised convicts nodes that forget a promise', async () => {
    const { status, stdout } = await simulate(staged('restart-promised', 1), wrong['forget a promise']);
    expect([status, wholeSummary(stdout)]).toEqual([1, expect.stringMatching(/acceptor rules: n\d, line \d+: /)]);
  });

  test('scenes on nodes with two fast quorums convict nodes that pick by a threshold', async () => {
    const scenes = '--nemesis quorum:scenes --nemesis-interval 2 --time-limit 4 --rate 10';
    const command = `run register --quorums 5/3/3/5 --change-to 5/3/3/4 ${scenes}`;
    const { status, stdout } = await simulate(command, wrong['pick by a threshold']);
    expect([status, stdout]).toEqual([1, expect.stringMatching(/the quorums N=5 L=3 R=3 F=4, and the others .* F=5/)]);
  });

  test('a measurement notices nodes that ignore their classic quorum', async () => {
    const { status, stdout } = await simulate('quorum measure 3/2/2', ['args.quorums["classic"]', '1']);
    expect([status, stdout]).toEqual([
      1,
      expect.stringMatching(/classic +1 +n\d +progress .* yes\n.*no progress .* NO\n/),
    ]);
  });
});

// harness/run/scenes.unit.long.test.ts has many more mistakes, in a model.
test('without a leader, a client and the claims convict nodes that pick the lowest round', {
  tags: ['simulator', 'python3'],
}, async () => {
  const command =
    'run register --quorums 3/2/2 --nemesis quorum:tight-classic --nemesis-interval 4 --time-limit 4 --rate 5';
  const { status, stdout } = await simulate(command, wrongRules['cas-paxos']['pick the lowest round'], 'cas-paxos');
  expect([status, wholeSummary(stdout)]).toEqual([1, expect.stringMatching(/linearizability: .*succession: /s)]);
});

test('nodes that end at an early request get their measured crashes too', {
  tags: ['simulator', 'python3'],
}, async () => {
  const serve = 'async def serve_client(reader, writer):';
  const early = `import time\nborn = time.time()\n${serve}\n    if time.time() < born + 3: os._exit(3)`;
  const { stdout } = await simulate('quorum measure 3/2/2', [serve, early], 'cas-paxos');
  expect(stdout).toMatch(/A cluster failed before any kill.*whichever nodes crash +1 +1\n/s);
});

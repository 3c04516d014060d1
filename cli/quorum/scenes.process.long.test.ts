import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { type Ended, startBallotproof } from '../testing/start-ballotproof.ts';
import { type Patch, patchedExample, wrongRules } from './testing/broken-examples.ts';

/** Runs the CASPaxos example as processes. It has no claims, so only its clients can convict it. */
function run(options: string, patch?: Patch): Promise<Ended> {
  const store = testFolder('ballotproof-scenes-');
  const system = patchedExample('cas-paxos', store, patch);
  writeFileSync(system, readFileSync(system, 'utf8').replace('claims: log\n', ''));
  const command = `run register --environment process --quorums 3/2/2 --nemesis-interval 2 --rate 10 --seed 1 ${options}`;
  return startBallotproof(...command.split(' '), '--system', system, '--store', store).ended;
}

test('scenes convict processes that count one vote too few, and pass correct ones beside another fault', {
  tags: ['python3'],
}, async () => {
  const [wrong, correct] = await Promise.all([
    run('--nemesis quorum:tight-classic --time-limit 6', wrongRules['cas-paxos']['count one vote too few']),
    run('--nemesis quorum:tight-classic,kill --time-limit 4'),
  ]);
  expect([wrong.status, wrong.stdout]).toEqual([1, expect.stringMatching(/linearizability: .*r1\d{6}/s)]);
  expect([correct.status, correct.stdout]).toEqual([0, expect.stringContaining('took effect: 2 of 2')]);
});

test('scenes are refused for the built-in node', async () => {
  const { status, stderr } = await startBallotproof('run', '--environment', 'sim', '--nemesis', 'quorum:scenes').ended;
  expect([status, stderr]).toEqual([254, expect.stringContaining('Message schedules need a definition')]);
});

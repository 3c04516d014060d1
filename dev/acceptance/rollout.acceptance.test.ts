import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { unwrapped } from '#foundation';
import { patchedExample, wrongRules } from '../../cli/quorum/testing/broken-examples.ts';
import { buildVotingStore } from '../../cli/testing/voting-store.ts';
import { test } from './testing/acceptance-test.ts';
import { ballotproof, expectJson } from './testing/ballotproof.ts';
import { type ProgramResult, projectDirectory, type Shell } from './testing/shell.ts';

// rollout/certify/gather-evidence.test.ts has the other answers, and the case `manual` has a whole certificate that says DO NOT.

type Tried = readonly Readonly<{ convicted: number }>[];

function certify(shell: Shell, words: string, ...more: readonly string[]): Promise<ProgramResult> {
  const command = `quorum certify ${words} --environment sim`.split(' ');
  return ballotproof(shell, [...command, ...more, '--store', shell.storeDirectory]);
}

test('both steps of the Flexible Paxos example have no objection', { tags: ['simulator', 'python3'] }, async ({
  shell,
}) => {
  const system = join(projectDirectory, 'examples/systems/flexible-paxos.yaml');
  const { status, stdout } = await certify(shell, '5/4/2 --today 5/3/3 --seed 1', '--system', system);
  expect(stdout).toMatch(
    /^Step 1: +5\/4\/3. Measured afterwards: L=4, R=3.*^Step 2: +5\/4\/2. Measured afterwards: L=4, R=2/ms,
  );
  expect([status, stdout]).toEqual([
    0,
    expect.stringMatching(/^NO OBJECTION FOUND: [^]*^Not tested: [^]*^Tested: +[1-9]\d* of \d+ promises/m),
  ]);
  expect(readFileSync(/^Page: (.*)$/m.exec(stdout)?.[1] ?? '', 'utf8')).toMatch(/The votes show [1-9]/);
});

test('a smaller fast quorum is refused if leaders pick by a threshold, and its scene passes with the most votes', {
  tags: ['simulator', 'python3'],
}, async ({ shell }) => {
  const system = patchedExample('fast-paxos', shell.directory, wrongRules['fast-paxos']['pick by a threshold']);
  const { status, stdout } = await certify(shell, '5/3/3/4 --today 5/3/3/5 --seed 1', '--system', system);
  expect([status, stdout]).toEqual([
    1,
    expect.stringMatching(/^DO NOT: [^]*fast-pick[^]*^Blame: +The change is to blame/m),
  ]);
  const [, scene = ''] = /^After a fix: npx ballotproof retest (\S+)$/m.exec(stdout) ?? [];
  const retest = async () => (await ballotproof(shell, ['retest', scene, '--store', shell.storeDirectory])).status;
  expect(await retest()).toBe(1);
  patchedExample('fast-paxos', shell.directory);
  expect(await retest()).toBe(0);
});

test('the built-in node has no objection to safe quorums, and its unsafe neighbours are convicted', async ({
  shell,
}) => {
  const ended = await certify(shell, '5/4/2/4 --today 5/4/3/4 --seed 1 --json');
  const { controls, paths } = expectJson<{ controls: Tried; paths: readonly { outcome: string }[] }>(ended);
  expect([ended.status, ended.stderr]).toEqual([0, expect.stringMatching(/^NO OBJECTION FOUND/m)]);
  expect(controls.map(({ convicted }) => convicted)).toEqual([1, 1, 1]);
  expect(new Set(paths.map(({ outcome }) => outcome))).toEqual(new Set(['agrees']));
});

test('etcd gets five members in one certification without a definition, and with no objection of the change', {
  tags: ['simulator', 'etcd'],
}, async ({ shell }) => {
  const { stdout } = await certify(shell, '5 --today 3 --system etcd --seed 1');
  expect(unwrapped(stdout)).toMatch(/^NO OBJECTION FOUND: [^]*in these steps, which we have performed under faults/);
  expect(unwrapped(stdout)).toContain('convicted a cluster whose nodes got old data');
  expect(stdout).toMatch(
    /^Step 2: +5\/3\/3\. Measured afterwards: L=3, R=3[^]*^writes, whichever nodes crash +1 +1 +2 +2$/m,
  );
});

test('a Raft whose vote counts a majority after a correct pre-vote is refused, and its twin is not', {
  tags: ['simulator', 'cc'],
}, async ({ shell }) => {
  const habits = ['preVotes', 'numbersAttempts', 'isLoyal'] as const;
  const answer = async (system: string) =>
    (await certify(shell, '5/4/2 --today none --seed 1 --no-explain', '--system', system)).stdout;
  const broken = buildVotingStore(join(shell.directory, 'broken'), { habits, bug: 'electsByMajority' });
  expect(await answer(broken)).toMatch(/^DO NOT: [^]*phase1-quorum/);
  expect(await answer(buildVotingStore(join(shell.directory, 'correct'), { habits }))).toMatch(/^NO OBJECTION FOUND/);
});

test("wrong data that today's quorums have too is called so, and the crashes are still measured", {
  tags: ['simulator', 'cc'],
}, async ({ shell }) => {
  const system = buildVotingStore(join(shell.directory, 'nodes'), { bug: 'ignoresLogs' });
  const { status, stdout } = await certify(shell, '5/3/3 --today 5/4/3 --seed 1 --no-explain', '--system', system);
  expect(status).toBe(1);
  expect(stdout).toMatch(/^Blame: +The change is not to blame[^]*^writes, whichever nodes crash +1 +1 +2 +2$/m);
});

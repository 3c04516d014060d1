import { join } from 'node:path';
import { expect } from 'vitest';
import type { RunResults } from '#harness/report';
import { examineQuorums, type Rounds } from '#quorums';
import { buildVotingStore, type VotingStoreOptions } from '../../cli/testing/voting-store.ts';
import { sizes } from '../../rollout/certify/testing/sizes.ts';
import { test } from './testing/acceptance-test.ts';
import { ballotproof, expectJson } from './testing/ballotproof.ts';
import type { Shell } from './testing/shell.ts';

const needs = { tags: ['simulator', 'cc'] };

for (const rounds of ['owned', 'elected'] as const)
  for (const nodes of [3, 4, 5])
    test(
      `${nodes} nodes with ${rounds} rounds break exactly where the calculation says so`,
      needs,
      async ({ shell }) => {
        const system = build(shell, { rounds });
        for (const { setting, isSafe } of border(nodes, rounds))
          expect.soft(await outcomeOfScenes(shell, system, setting, 1), setting).toBe(isSafe ? 'valid' : 'wrong data');
      },
    );

for (const bug of ['ignoresLogs', 'comparesLengths', 'forgetsVote', 'neverSyncs'] as const)
  test(`scenes convict a Raft with majorities and the bug ${bug}`, needs, async ({ shell }) => {
    expect(await outcomeOfScenes(shell, build(shell, { bug }), '3/2/2', 4)).toBe('wrong data');
  });

/** The settings whose safety changes if one quorum gets a node more or fewer. */
function border(nodes: number, rounds: Rounds): readonly Readonly<{ setting: string; isSafe: boolean }>[] {
  const counts = Array.from({ length: nodes }, (_, place) => place + 1);
  const all = counts.flatMap((phase1) =>
    counts.map((classic) => {
      const setting = `${nodes}/${phase1}/${classic}`;
      return { phase1, classic, setting, isSafe: examineQuorums(sizes(setting), { rounds }).safety === 'safe' };
    }),
  );
  const found = all.filter(({ phase1, classic, isSafe }) =>
    all.some((other) => other.isSafe !== isSafe && Math.hypot(other.phase1 - phase1, other.classic - classic) === 1),
  );
  expect(found.length).toBeGreaterThan(nodes);
  return found;
}

/** The definition states no model, so the scenes cannot know the answer. */
function build(shell: Shell, options: VotingStoreOptions): string {
  return buildVotingStore(join(shell.directory, 'nodes'), options);
}

/** The scenes end at the first wrong answer. */
async function outcomeOfScenes(shell: Shell, system: string, setting: string, windows: number): Promise<string> {
  const scenes = `--nemesis quorum:scenes --nemesis-interval 2 --time-limit ${2 * windows} --rate 10`;
  const words = `run register --environment sim --quorums ${setting} --unsafe-quorums ${scenes} --seed 1 --json`;
  const ended = await ballotproof(shell, [...words.split(' '), '--system', system, '--store', shell.storeDirectory]);
  const { verdict, symptoms = [] } = expectJson<RunResults>(ended);
  return symptoms.some(({ family }) => family === 'data') ? 'wrong data' : verdict;
}

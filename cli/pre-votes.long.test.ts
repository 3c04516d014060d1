import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runTest } from '#api/run';
import { suiteFolder } from '#foundation/testing';
import { readScenes, runFiles } from '#harness/stored';
import { stagingOf } from '../rollout/rules/staged-rules.ts';
import { whyWinsAreSuspect } from '../rollout/rules/suspect-wins.ts';
import { ruleSetting } from '../rollout/rules/testing/played-scene.ts';
import { buildVotingStore, type VotingStoreOptions } from './testing/voting-store.ts';

describe('the scenes of a Raft whose followers refuse candidates', { tags: ['simulator', 'cc'] }, () => {
  const folder = suiteFolder('ballotproof-pre-votes-');

  const play = async (quorums: string, options: VotingStoreOptions) => {
    const { verdict, directory } = await runTest({
      system: buildVotingStore(folder, options),
      environment: 'sim',
      store: join(folder, 'store'),
      quorums,
      nemesis: 'quorum:scenes',
      timeLimit: 2,
      nemesisInterval: 2,
      rate: 10,
      seed: 1,
    });
    const staging = stagingOf(await readScenes(runFiles(directory)), ruleSetting(quorums).quorums, 'sim');
    return { verdict, suspicion: whyWinsAreSuspect([staging]), staging };
  };
  const habits = ['preVotes', 'isLoyal'] as const;

  test('convict a vote that counts a majority after a correct pre-vote', async () => {
    expect((await play('5/4/2', { habits, bug: 'electsByMajority' })).verdict).toBe('invalid');
  });

  test('only suspect that vote where it loses no write', async () => {
    const { verdict, suspicion } = await play('5/4/3', { habits, bug: 'electsByMajority' });
    expect([verdict, suspicion]).toEqual(['valid', expect.stringContaining('no phase-1 quorum')]);
  });

  test('put a correct vote at stake', async () => {
    const { verdict, suspicion, staging } = await play('5/4/2', { habits });
    expect([verdict, suspicion, staging.scenes.flat().includes('phase1-quorum')]).toEqual(['valid', null, true]);
  });

  test('explain the short wins of a node that reports late that it leads', async () => {
    const { verdict, suspicion, staging } = await play('5/4/2', { habits: ['isLoyal', 'reportsLate'] });
    expect([verdict, suspicion, staging.votes?.wins.some(({ isShort }) => isShort)]).toEqual(['valid', null, true]);
  });
});

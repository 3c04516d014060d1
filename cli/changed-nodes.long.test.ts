import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runTest } from '#api/run';
import { suiteFolder } from '#foundation/testing';
import { runFiles } from '#harness/stored';
import { buildVotingStore } from './testing/voting-store.ts';

describe('a rolling restart that adds nodes to an electing store', { tags: ['simulator', 'cc'] }, () => {
  const folder = suiteFolder('ballotproof-changed-nodes-');

  const run = async (changeTo: string): Promise<Readonly<{ verdict: string; history: string }>> => {
    const { verdict, directory } = await runTest({
      system: buildVotingStore(folder, { lines: 'quorumModel: { rounds: elected }' }),
      environment: 'sim',
      store: join(folder, 'store'),
      changeTo,
      unsafeQuorums: true,
      timeLimit: 10,
      nemesisInterval: 10,
      rate: 6,
      seed: 1,
    });
    return { verdict, history: readFileSync(runFiles(directory).history, 'utf8') };
  };

  test('is valid from three nodes to four, and the new one gets clients and counts in the quorum', async () => {
    const { verdict, history } = await run('4/3/3');
    expect(verdict).toBe('valid');
    expect(history).toMatch(/"type":"ok".*"node":"n4"/);
    expect(history).toMatch(/with N=4 L=3 R=3, it measured L=3, R=3/);
  });

  test('is invalid from three nodes to five', async () => {
    const { verdict, history } = await run('5/3/3');
    expect(verdict).toBe('invalid');
    expect(history).toContain('n1, n4, n5 had N=5 L=3 R=3 when they were cut off from n2, n3');
  });
});

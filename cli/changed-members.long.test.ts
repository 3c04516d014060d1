import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runTest } from '#api/run';
import { suiteFolder } from '#foundation/testing';
import { runFiles } from '#harness/stored';

const folder = suiteFolder('ballotproof-changed-members-');
const usual = { environment: 'sim', timeLimit: 5, nemesisInterval: 5, rate: 4, seed: 1 } as const;

test('etcd replaces a dead member through a learner', { tags: ['simulator', 'etcd'] }, async () => {
  const { verdict, directory } = await runTest({
    system: 'etcd',
    quorums: '3',
    changeTo: JSON.stringify({ system: 'weighted', weights: { n1: 1, n2: 1, n4: 1 }, phase1: 2, classic: 2 }),
    ...usual,
    store: join(folder, 'store'),
  });
  expect(verdict).toBe('valid');
  expect(readFileSync(runFiles(directory).history, 'utf8')).toMatch(
    /n3 was killed and removed; n4 started as a learner .*; n4 was promoted .*it measured [1-9]/,
  );
});

test('a promotion that the cluster only confirms has no effect', { tags: ['simulator', 'etcd'] }, async () => {
  const system = join(folder, 'ignoring.ts');
  writeFileSync(
    system,
    `import { etcd } from ${JSON.stringify(join(import.meta.dirname, '../systems/etcd/etcd.ts'))};
const learner = { ...etcd.members.learner, promote: async () => true };
export default { ...etcd, members: { ...etcd.members, learner } };`,
  );
  const { verdict, directory } = await runTest({
    system,
    quorums: '3',
    changeTo: '4',
    ...usual,
    store: join(folder, 'store'),
  });
  expect(verdict).toBe('unknown');
  expect(readFileSync(runFiles(directory).history, 'utf8')).toContain('the start of n4 was not completed');
});

import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { bundledSystem, runTest, UsageError } from './index.ts';

const store = suiteFolder('ballotproof-run-test-');

test('a violation is returned as data, and options of the system are passed on', async () => {
  const options = { environment: 'sim', nemesis: 'none', timeLimit: 2, seed: 3, store };
  expect(await runTest({ ...options, workload: 'bank', mutant: 'no-rollback' })).toMatchObject({
    verdict: 'invalid',
    exitStatus: 1,
    reproduce: expect.stringContaining('run bank --environment sim'),
  });
});

test('a definition may be an object, with its settings and custom workloads', async () => {
  const phases: string[] = [];
  const { verdict, sentence } = await runTest({
    name: 'tickets',
    system: {
      nodes: 1,
      process: () => 'exec sleep 60',
      settings: { ticket: '1' },
      ready: async () => true,
      workloads: { draw: (_at, { ticket }) => ({ perform: async () => ticket }) },
      customWorkloads: {
        draw: { next: () => ({ f: 'draw' }), check: (history) => [`got ${String(history.at(-1)?.value)}`] },
      },
    },
    preset: 'draw',
    set: { ticket: 7 },
    nemesis: 'none',
    timeLimit: '100ms',
    store,
    onEvent: (event) => void (event.kind === 'phase' && phases.push(event.phase)),
  });
  expect([verdict, sentence, phases.at(-1)]).toEqual(['invalid', 'draw: got 7', 'judge']);
});

test('wrong options and definitions are refused before anything starts', async () => {
  const etcd = await bundledSystem('etcd');
  await expect(runTest({ system: etcd, timelimit: 5, store })).rejects.toThrow('--timelimit is not an option');
  await expect(runTest({ system: { ...etcd, nodes: 0 }, store })).rejects.toThrow(UsageError);
  await expect(runTest({ quorums: { nodes: 3 }, store })).rejects.toThrow('"quorums" takes a string or a number');
  await expect(runTest({ system: etcd, environment: 'sim', store })).rejects.toThrow('pass the path as "system"');
  await expect(bundledSystem('etc')).rejects.toThrow('did you mean "etcd"?');
});

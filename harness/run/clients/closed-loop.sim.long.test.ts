import { expect, test } from 'vitest';
import { type Op, readHistory } from '#checker';
import type { RunFiles } from '#harness/stored';
import { objections, simulatedRun } from '../../../cli/testing/simulated-run.ts';

async function opsOf({ history }: RunFiles): Promise<readonly Op[]> {
  return (await readHistory(history)).ops;
}

/** How long each client was idle after an operation, in nanoseconds. */
function pausesNs(ops: readonly Op[]): readonly number[] {
  const endedNs = new Map<unknown, number>();
  return ops.flatMap(({ process, type, timeNs, final }) => {
    if (process === 'nemesis' || final === true) return [];
    if (type !== 'invoke') endedNs.set(process, timeNs);
    const before = endedNs.get(process);
    return type === 'invoke' && before !== undefined ? [timeNs - before] : [];
  });
}

test('with --rate max, each client issues an operation as soon as the previous one completes', async () => {
  const options = { nemesis: 'none', timeLimit: '1', concurrency: '2' };
  const closed = await simulatedRun('register', { ...options, rate: 'max' });
  const pauses = pausesNs(await opsOf(closed.files));
  expect(pauses.length).toBeGreaterThan(50);
  expect(Math.max(...pauses)).toBe(0);
  const open = await simulatedRun('register', options);
  expect(Math.max(...pausesNs(await opsOf(open.files)))).toBeGreaterThan(0);
});

test('closed-loop clients fail over while their nodes are down, and wait while all nodes are down', async () => {
  const options = { nemesis: 'kill@minority,kill@all', nemesisInterval: '2', timeLimit: '4' };
  const { judgement, files } = await simulatedRun('register', { ...options, concurrency: '2', rate: 'max' });
  expect(objections(judgement)).toEqual([]);
  const refused = (await opsOf(files)).filter(({ error }) => error === 'connection-refused');
  expect(refused.length).toBeLessThan(20);
});

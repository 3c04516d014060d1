import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { eventualSet } from './eventual-set.ts';

async function anomalyOf(finalReads: Readonly<Record<string, readonly number[]>>): Promise<string | undefined> {
  const calls = [
    { f: 'add', node: 'n0', input: 7, output: 7 },
    ...Object.entries(finalReads).map(([node, output]) => ({ f: 'read', node, input: null, output, final: true })),
  ];
  const ops = calls.flatMap(({ input, output, ...call }, place): Op[] => [
    { ...call, process: 0, type: 'invoke', value: input, index: 2 * place, timeNs: 2 * place },
    { ...call, process: 0, type: 'ok', value: output, index: 2 * place + 1, timeNs: 2 * place + 1 },
  ]);
  const { check } = eventualSet('broadcast');
  if (typeof check !== 'function') throw new Error('the check is a function');
  return (await check(ops, { timeLimitMs: 60_000, signal: new AbortController().signal, explain: true })).anomaly;
}

test('a lost element names the nodes that lack it', async () => {
  expect(await anomalyOf({ n0: [7], n1: [], n2: [7] })).toMatch(/^Lost write on n1: .* n0, n2 returned it/);
  expect(await anomalyOf({ n0: [], n1: [] })).toMatch(/^Lost write: .* in every final read/);
});

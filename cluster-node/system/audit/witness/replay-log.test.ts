import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { callsByName } from './calls.ts';
import { explainsHistory, replayLog } from './replay-log.ts';

type Line = readonly [process: number, type: Op['type'], f: string, value: unknown];

function isExplained(log: readonly (readonly unknown[])[], lines: readonly Line[]): boolean | null {
  const events = log.map((command, place) => {
    return { kind: 'applied', instance: place + 1, value: JSON.stringify(command) } as const;
  });
  const ops = lines.map(([process, type, f, value], index): Op => {
    return { index, process, type, f, key: 'x', value, timeNs: index };
  });
  const calls = callsByName(ops);
  const replayed = replayLog([{ node: 'n1', state: 'complete', events }], calls, new Set());
  return replayed === null ? null : explainsHistory(replayed, calls);
}

const writes = [
  ['run/0', 1, 1, 'write', 'x', 1],
  ['run/0', 1, 1, 'write', 'x', 1], // sent twice
  ['run/1', 1, 1, 'write', 'x', 2],
];
const written: readonly Line[] = [
  [0, 'invoke', 'write', 1],
  [0, 'ok', 'write', 1],
  [1, 'invoke', 'write', 2],
  [1, 'ok', 'write', 2],
];
const read = (value: unknown): readonly Line[] => [
  [2, 'invoke', 'read', null],
  [2, 'ok', 'read', value],
];

test('a log explains a history if every response is correct at its position and the order respects real time', () => {
  const withRead = [...writes, ['run/2', 1, 1, 'read', 'x']];
  expect(isExplained(withRead, [...written, ...read(2)])).toBe(true);
  expect(isExplained(withRead, [...written, ...read(1)])).toBe(false);
  expect(isExplained(withRead.toReversed(), [...written, ...read(null)])).toBe(false);
});

test('a read that is not in the log is assigned a consistent position', () => {
  expect(isExplained(writes, [...written, ...read(2)])).toBe(true);
  expect(isExplained(writes, [...written, ...read(1)])).toBe(false);
  expect(isExplained(writes, [...written.slice(0, 3), ...read(1), ...written.slice(3)])).toBe(true);
  expect(isExplained(writes, [...written.slice(0, 3), ...read(2), ...read(1), ...written.slice(3)])).toBe(false);
});

test('nodes that executed different values have no common log', () => {
  const applied = (value: string) => [{ kind: 'applied', instance: 1, value }] as const;
  const traces = ['a', 'b'].map((value) => ({ node: value, state: 'complete', events: applied(value) }) as const);
  expect(replayLog(traces, new Map(), new Set())).toBeNull();
});

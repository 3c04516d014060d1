import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import type { Op } from '#checker';
import { testFolder } from '#foundation/testing';
import { FileRecorder } from './recorder.ts';

let directory: string;
beforeEach(() => {
  directory = testFolder('ballotproof-recorder-');
});

const read = { process: 3, type: 'invoke', f: 'read', key: 'r1', value: null } as const;
const clockAt = (times: number[]) => ({ nowNs: () => times.shift() ?? 0, wallMs: () => 0, sleep: async () => {} });
const linesOf = (path: string): unknown[] =>
  readFileSync(path, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line): unknown => JSON.parse(line));

test('an op is timestamped and written to the file before the observer is notified', () => {
  const path = join(directory, 'history.jsonl');
  const seen: { op: Op; onFile: unknown[] }[] = [];
  using recorder = new FileRecorder(path, clockAt([10, 20]), (op) => seen.push({ op, onFile: linesOf(path) }));
  recorder.record(read);
  recorder.record({ ...read, type: 'ok', value: 5 });
  expect(seen.map(({ op }) => op)).toEqual([
    { ...read, index: 0, timeNs: 10 },
    { ...read, type: 'ok', value: 5, index: 1, timeNs: 20 },
  ]);
  expect(seen.map(({ onFile }) => onFile.length)).toEqual([1, 2]);
  expect(linesOf(path)).toEqual(seen.map(({ op }) => op));
});

test('nothing is recorded after closing', () => {
  const path = join(directory, 'history.jsonl');
  const recorder = new FileRecorder(path, clockAt([]), () => {});
  recorder.record(read);
  recorder[Symbol.dispose]();
  recorder.record(read);
  recorder[Symbol.dispose]();
  expect(linesOf(path)).toHaveLength(1);
});

import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { KeptRuns } from './kept-runs.ts';
import type { NightRecord } from './night.ts';
import { oldNightsLine, removePassedOfNights } from './old-nights.ts';

let store = '';
beforeEach(() => {
  const folder = testFolder('kept-runs-');
  store = join(folder, 'store');
});

/** Stores a run of 100 bytes. */
function run(name: string, changes: Partial<NightRecord> = {}): NightRecord {
  const directory = join('register', name);
  mkdirSync(join(store, directory, 'nodes'), { recursive: true });
  writeFileSync(join(store, directory, 'nodes/log'), 'x'.repeat(100));
  const command = { kind: 'test', command: 'run', seed: 1, sentence: '', reproduce: '', tookMs: 1 } as const;
  return { ...command, verdict: 'valid', fingerprint: null, directory, ...changes };
}

const left = (): readonly string[] => readdirSync(join(store, 'register')).toSorted();

test('the oldest passed runs go as soon as the night exceeds keep, and all others stay', () => {
  run('earlier');
  const kept = new KeptRuns(store, 300, expect.unreachable);
  kept.add([run('1', { verdict: 'invalid' }), run('2'), run('3')]);
  expect(left()).toEqual(['1', '2', '3', 'earlier']);
  kept.add([run('4')]);
  expect(left()).toEqual(['1', '3', '4', 'earlier']);
  kept.add([run('5', { verdict: 'unknown' }), run('6', { fingerprint: 'known' }), run('7', { verdict: 'failed' })]);
  expect(left()).toEqual(['1', '5', '6', '7', 'earlier']);
});

test('keep counts each passed run of a command', () => {
  const morePassed = ['1', '2'].flatMap((name) => run(name).directory ?? []);
  new KeptRuns(store, 200, expect.unreachable).add([run('3', { verdict: 'invalid', morePassed })]);
  expect(left()).toEqual(['2', '3']);
});

test('large old nights get a line, and its command removes only their passed runs in this store', () => {
  run('by-hand');
  const night = { records: [run('1'), run('2'), run('3', { verdict: 'invalid' }), run('../../shard/register/4')] };
  const rest = { startedAt: '', verdict: 'red', reasons: [], findings: [] };
  const command = { kind: 'test', command: 'run set', seed: 1 };
  mkdirSync(join(store, 'nights/1'), { recursive: true });
  writeFileSync(
    join(store, 'nights/1/summary.json'),
    JSON.stringify({ ...rest, records: night.records.map((one) => ({ ...command, ...one })) }),
  );
  expect(oldNightsLine(store, [{ summary: night }], 200)).toBeNull();
  expect(oldNightsLine(store, [{ summary: night }], 199)).toContain('clean --passed');
  expect(removePassedOfNights(store, expect.unreachable)).toBe(2);
  expect(left()).toEqual(['3', 'by-hand']);
  expect(oldNightsLine(store, [{ summary: night }], 0)).toBeNull();
});

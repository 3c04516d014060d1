import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { writeJson } from '#foundation';
import { testFolder } from '#foundation/testing';
import { type LeaderSpan, runFiles } from '#harness/stored';
import { densePlan, on } from '../explain/testing/model-laboratory.ts';
import { type Course, courseOf } from './course.ts';

const faults = [on('kill', 'n1'), on('pause', 'n1'), on('stop', 'n1')];

/** A fault comes each second. A write from the start is read at the times `seenMs`, and missed at `atMs`. */
function lostWrite(seenMs: readonly number[], atMs: number, leaders: readonly LeaderSpan[] = []): Promise<Course> {
  const call = (ms: number, f: string, value: number | null) =>
    ['invoke', 'ok'].map((type) => ({ process: 0, type, f, key: 'r0', node: 'n1', value, timeNs: ms * 1e6 }));
  const windows = faults.flatMap((fault, window) =>
    ['inject', 'heal'].map((phase, at) => ({
      process: 'nemesis',
      type: 'info',
      f: fault.kind,
      value: { phase, window, fault },
      timeNs: (window + 1 + at / 2) * 1e9,
    })),
  );
  const reads = [...seenMs.flatMap((ms) => call(ms, 'read', 7)), ...call(atMs, 'read', null)];
  const ops = [...call(100, 'write', 7), ...reads, ...windows].toSorted((one, other) => one.timeNs - other.timeNs);
  const files = runFiles(testFolder('course-'));
  writeFileSync(files.history, ops.map((op, index) => `${JSON.stringify({ index, ...op })}\n`).join(''));
  writeJson(files.plan, { version: 2 });
  writeJson(files.observations, { version: 1, leaders });
  const operations = [0, ops.findIndex(({ value }) => value === null)];
  const plan = densePlan(...faults.map((fault) => [fault]));
  return courseOf(
    { files, plan },
    { kind: 'lost', family: 'data', sentence: '', check: '', place: null, atMs, operations },
  );
}

test('a fault after the violation is no part of its course', async () => {
  expect(await lostWrite([], 2700)).toMatchObject({ steps: [{ index: 0 }, { index: 1 }], nearest: [{ index: 1 }] });
});

test('a loss that shows at the end is nearest to the first fault after the write was last seen', async () => {
  expect(await lostWrite([], 5000)).toMatchObject({ harmMs: 100, nearest: [{ index: 0 }] });
  expect(await lostWrite([200, 1800], 5000)).toMatchObject({ harmMs: 1800, nearest: [{ index: 1 }] });
});

test('a leader is known until a fault may have replaced it', async () => {
  const { steps } = await lostWrite([], 5000, [{ node: 'n2', text: 'n2', startMs: 0, endMs: 950 }]);
  expect(steps.map(({ leader }) => leader)).toEqual(['n2', null, null]);
});

import { expect, test } from 'vitest';
import type { Fault } from '#interfaces';
import { densePlan, on, stepsOf } from '../explain/testing/model-laboratory.ts';
import type { Course } from './course.ts';
import { isDoubtful, rivalsOf, tieOf, victims } from './tie.ts';

const [kill, pause] = [on('kill', 'n1'), on('pause', 'n1')];

/** A fault comes each second, and the harm follows the last one. */
function course(faults: readonly Fault[], leader: string | null = null, place: string | null = null): Course {
  const plan = densePlan(...faults.map((fault) => [fault]));
  const steps = stepsOf(plan).map((step) => ({ ...step, leader }));
  const atMs = 1000 * faults.length + 600;
  const violation = { kind: 'lost', family: 'data', sentence: '', check: '', place, atMs } as const;
  return { plan, steps, nearest: steps.slice(-1), harmMs: atMs, violation };
}

test('only a trigger that came near the stored violation ties two failures', () => {
  const stored = course([kill, pause]);
  expect(tieOf(stored, course([pause]))).toMatchObject({
    isClose: true,
    sentence: expect.stringContaining('pause n1 at 2.0 s'),
  });
  expect(tieOf(stored, course([kill]))).toBeNull();
  expect(tieOf(stored, course([on('stop', 'n1')]))).toBeNull();
  expect(tieOf({ ...stored, harmMs: 0 }, course([kill]))?.isClose).toBe(false);
});

test('a crash at the same place may have its trigger long before', () => {
  expect(tieOf(course([kill, pause], null, 'load'), course([kill]))?.isClose).toBe(true);
});

test('targets are compared by their parts, and only loosely if the leader is not known', () => {
  const other = [on('kill', 'n2')];
  expect(tieOf(course([kill], 'n1'), course(other, 'n2'))?.isClose).toBe(true);
  expect(tieOf(course([kill], 'n1'), course([kill], 'n2'))).toBeNull();
  expect(tieOf(course([kill]), course(other))?.isClose).toBe(false);
});

test('a failure without a fault is only loosely tied to one after a fault', () => {
  expect([[], [kill]].map((faults) => tieOf(course(faults), course([]))?.isClose)).toEqual([true, false]);
});

test('another fault in the time of the harm or in the same episode leaves a doubt', () => {
  const stored = course([kill, pause]);
  const tie = tieOf(stored, course([pause])) ?? expect.unreachable();
  const undated = { ...stored, harmMs: 0 };
  expect(rivalsOf(undated, tie).map(({ fault }) => fault)).toEqual([kill]);
  expect([stored, undated, { ...stored, nearest: stored.steps }].map((one) => isDoubtful(one, tie))).toEqual([
    false,
    true,
    true,
  ]);
  const oneEpisode = { ...undated, nearest: stored.steps };
  expect(rivalsOf(oneEpisode, tie, ['network']).map(({ fault }) => fault)).toEqual([kill]);
  expect(rivalsOf(oneEpisode, tie, ['network', 'restart'])).toEqual([]);
  expect(isDoubtful(stored, { ...tie, isClose: false })).toBe(true);
});

test('the victim of a partition is the node that loses most links', () => {
  const grudge = { n1: ['n2'], n2: ['n1', 'n3'], n3: ['n2'] };
  expect(victims({ kind: 'partition', variant: 'halves', grudge }, ['n1', 'n2', 'n3'])).toEqual(['n2']);
});

import { expect, test } from 'vitest';
import { preparePaxosRun } from '#cluster-node/system';
import type { RunPlan } from '#harness/plan';
import { type FaultStep, scheduleOf } from '#nemesis';
import { withoutWindow } from '../lab/edit-plan.ts';
import { smallerDense } from './smaller-dense.ts';

const kill = { on: 'nodes', target: null, fault: { kind: 'kill', nodes: ['n1'] } } as const;
/** Five episodes of three faults. */
const schedule = Array.from({ length: 15 }, (_, at): FaultStep => {
  const own =
    at % 3 === 0
      ? ({ isOpening: true, episode: 'chase', aim: 'leader', untilStep: 2 } as const)
      : ({ aim: 'same' } as const);
  return { atMs: at * 100, healAfterMs: 500, plan: kill, ...own };
});
const plan: RunPlan = {
  ...preparePaxosRun('register', { seed: '1' }),
  schedule: scheduleOf(schedule, { when: 'any' }),
};

test('a dense run first ends after the episode of the violation, with the same seed', () => {
  const [first, second] = smallerDense(plan, [4]);
  expect([first?.one.schedule.steps, second?.one.schedule.steps]).toEqual([schedule.slice(0, 6), schedule.slice(0, 9)]);
  expect(first?.one.seed).toBe(1);
});

test('a violation that shows only at the end is looked for in the first episodes, before any other seed', () => {
  const [first, second] = smallerDense(plan, [14]);
  expect([first?.one.schedule.steps, second?.one.schedule.steps]).toEqual([
    schedule.slice(0, 9),
    schedule.slice(0, 12),
  ]);
});

test('the last episode runs alone, at the start, with many seeds', () => {
  const alone = [...smallerDense(plan, [14])].filter(({ one }) => one.schedule.steps.length === 3);
  expect(alone[0]?.one.schedule.steps).toEqual(schedule.slice(0, 3));
  expect(new Set(alone.map(({ one }) => one.seed)).size).toBeGreaterThan(20);
});

test('single faults are dropped before the seeds of the last episode are used up', () => {
  const changes = [...smallerDense(plan, [14])].map(({ change }) => change);
  const first = changes.findIndex((change) => change.startsWith('without'));
  expect(changes[first]).toBe('without fault 15 of 15, kill n1');
  expect(changes.slice(first).filter((change) => change.startsWith('only the last 3 ')).length).toBeGreaterThan(30);
  expect(new Set(changes).size).toBe(changes.length);
});

test('without one fault, the others keep their anchors and their ends', () => {
  expect(withoutWindow(plan, 0).schedule.steps[0]).toMatchObject({
    atMs: 100,
    aim: 'leader',
    isOpening: true,
    episode: 'chase',
  });
  expect(withoutWindow(plan, 1).schedule.steps[0]).toMatchObject({ untilStep: 1 });
});

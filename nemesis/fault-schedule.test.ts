import { expect, expectTypeOf, test } from 'vitest';
import {
  type DenseStep,
  episodeStarts,
  type FaultStep,
  scheduleOf,
  type WindowStep,
  withSteps,
} from './fault-schedule.ts';

const kill: FaultStep = {
  atMs: 0,
  healAfterMs: 1,
  plan: { on: 'nodes', target: null, fault: { kind: 'kill', nodes: ['n1'] } },
};
const opening: FaultStep = { ...kill, isOpening: true };
const scenes = { ...kill, plan: { on: 'quorums', choice: { variant: 'scenes' }, scenes: { seed: 1 } } } as FaultStep;
const dense = { when: 'any', episodes: 'chase' };

test('a schedule has scenes until their last window is removed', () => {
  const schedule = scheduleOf([kill, scenes]);
  expect(schedule.kind).toBe('scenes');
  expect(withSteps({ schedule }, [kill]).schedule.kind).toBe('windows');
});

test('a dense schedule keeps its options when it gets other steps', () => {
  expect(withSteps({ schedule: scheduleOf([kill], dense) }, []).schedule).toEqual({
    kind: 'dense',
    steps: [],
    ...dense,
  });
});

test('the kinds of steps cannot be mixed', () => {
  expectTypeOf<DenseStep>().not.toExtend<WindowStep>();
  expectTypeOf<WindowStep>().not.toExtend<DenseStep>();
  expect(() => scheduleOf([opening])).toThrow('a window has no field of a dense step');
  expect(() => scheduleOf([scenes], dense)).toThrow('a dense schedule has single faults');
});

test('each window is an episode, and a dense episode lasts until the next opening', () => {
  expect(episodeStarts(scheduleOf([kill, kill]))).toEqual([0, 1]);
  expect(episodeStarts(scheduleOf([kill, kill, opening], dense))).toEqual([0, 2]);
});

import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import type { RunPlan } from '#harness/plan';
import type { DiskCall, Place } from '#interfaces';
import { type FaultStep, placeFault, placeRuleOf, scheduleOf } from '#nemesis';
import { isLacking, type PlacesOfBuilds, withStandIns } from './stand-ins.ts';

const callIn = (call: DiskCall, ...stack: string[]): Place => ({ kind: 'call', call, files: 'data/log', stack });
const [append, compact] = [callIn('write', 'append', 'put'), callIn('write', 'append', 'compact')];
const places: PlacesOfBuilds = {
  now: [append],
  baseline: [callIn('read', 'compact'), callIn('sync', 'put'), append, compact],
  unshared: new Set(['compact', 'rewrite']),
  changed: new Set(['rewrite']),
};

function placeOnBaseline(place: Place): unknown {
  const step: Partial<FaultStep> = { plan: placeFault(place, 'crash-before', ['n1'], seededRng(1)) };
  const plan: Partial<RunPlan> = { schedule: scheduleOf([step as FaultStep], { when: 'any' }) };
  const [own] = withStandIns(plan as RunPlan, isLacking(place, places) ? [place] : [], places, 0).schedule.steps;
  return own?.plan.on === 'nodes' && placeRuleOf(own.plan.fault)?.place;
}

test.each<[string, Place, Place]>([
  ['a call that it has', append, append],
  ['a function that it has', { kind: 'function', name: 'put' }, { kind: 'function', name: 'put' }],
  ['a call beneath a renamed function', callIn('write', 'append', 'rewrite'), compact],
  ['a renamed function', { kind: 'function', name: 'rewrite' }, { kind: 'function', name: 'compact' }],
  ['a call that only the change makes', callIn('sync', 'shut_down'), callIn('sync', 'put')],
])('the baseline gets a fault at %s', (_name, place, expected) => {
  expect(placeOnBaseline(place)).toEqual(expected);
});

test('a fault that follows a renamed function follows the old one on the baseline', () => {
  const step: Partial<FaultStep> = {
    plan: placeFault(append, 'crash-before', ['n1'], seededRng(1)),
    cue: { on: 'function', text: 'rewrite', nth: 1, withinMs: 1, afterMs: 0 },
  };
  const plan: Partial<RunPlan> = { schedule: scheduleOf([step as FaultStep], { when: 'any' }) };
  const { schedule } = withStandIns(plan as RunPlan, [{ kind: 'entry', name: 'rewrite' }], places, 0);
  expect(schedule.steps[0]?.cue?.text).toBe('compact');
});

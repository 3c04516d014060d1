import { expect, test } from 'vitest';
import type { Fault } from '#interfaces';
import type { FaultStep } from '#nemesis';
import { equalNodes, withSteps } from '#nemesis';
import { type Avoided, avoidedOf, avoidedRace, avoidedText, avoiding } from './avoidance.ts';
import { densePlan, faultsOf, on } from './testing/model-laboratory.ts';

/** The last of the faults is the trigger. */
function learned(...faults: readonly Fault[]): Avoided {
  const { schedule, nodes } = densePlan(faults);
  return avoidedOf(
    { step: schedule.steps.at(-1) as FaultStep, place: null, enough: schedule.steps },
    equalNodes(nodes),
  );
}

const left = (avoided: Avoided, ...faults: readonly Fault[]) => faultsOf(avoiding(densePlan(faults), [avoided]));

test('a power failure as the trigger does not rule out kills, but a kill rules out both', () => {
  const faults = [on('power', 'n2'), on('kill', 'n3'), on('pause', 'n1')];
  expect(left(learned(on('power', 'n1')), ...faults)).toEqual(faults.slice(1));
  expect(left(learned(on('kill', 'n1')), ...faults)).toEqual(faults.slice(2));
});

test('a kill rules out no clean stop, and a kill of all nodes none of fewer', () => {
  const faults = [on('stop', 'n1'), on('kill', 'n2'), on('kill', 'n1', 'n2', 'n3')];
  expect(left(learned(on('kill', 'n1')), ...faults)).toEqual(faults.slice(0, 1));
  expect(left(learned(on('kill', 'n1', 'n2', 'n3')), ...faults)).toEqual(faults.slice(0, 2));
});

test('one partition does not rule out the others', () => {
  const cut = (variant: string): Fault => ({ kind: 'partition', variant, grudge: { n1: ['n2', 'n3'] } });
  expect(left(learned(cut('deaf')), cut('isolate'), cut('deaf'), cut('bridge'))).toEqual([
    cut('isolate'),
    cut('bridge'),
  ]);
});

test('a trigger that needs other steps is muted only after them, in their order', () => {
  const avoided = learned(on('pause', 'n1'), on('stop', 'n3'), on('kill', 'n2'));
  const faults = [on('stop', 'n1'), on('pause', 'n3'), on('kill', 'n3'), on('stop', 'n2'), on('kill', 'n1')];
  expect(left(avoided, ...faults)).toEqual(faults.slice(0, 4));
  expect(avoidedText(avoided)).toBe('pause then stop then kill');
});

test('a trigger keeps its target and its event', () => {
  const cue = { on: 'log-line', text: 'compacting', nth: 1, withinMs: 70, afterMs: 0 } as const;
  const ways = [
    { aim: 'leader', cue },
    { aim: 'leader' },
    { cue },
    { aim: 'leader', cue: { ...cue, text: 'voting' } },
  ] as const;
  const plain = densePlan([...ways.map(() => on('kill', 'n1')), on('kill', 'n2')]);
  const steps = plain.schedule.steps.map((step, at): FaultStep => ({ ...step, ...(ways[at] ?? ways[0]) }));
  const avoided = avoidedOf({ step: steps[0] as FaultStep, place: null, enough: [] }, plain);
  const muted = avoiding(withSteps(plain, steps), [avoided]).schedule.steps.map(({ isMuted = false }) => isMuted);
  expect(muted).toEqual([true, false, false, false, false]);
  expect(avoidedText(avoided)).toBe('kill of the leader at the event log-line=compacting');
});

test('a plan without such a step stays as it is', () => {
  const plan = densePlan([on('pause', 'n1')]);
  expect(avoiding(plan, [learned(on('kill', 'n1'))])).toBe(plan);
});

test('a race rules out the holds in its functions', () => {
  const plain = densePlan([on('pause', 'n1')]);
  const [plan, race] = [{ ...plain, races: 'all' } as const, avoidedRace(['put'])];
  expect(avoiding(plain, [race])).toBe(plain);
  expect(avoiding(plan, [race, avoidedRace(['get'])])).toMatchObject({ ...plan, holds: { without: ['put', 'get'] } });
  expect(avoiding({ ...plain, races: ['put'] }, [race]).races).toBeUndefined();
});

import { expect, test } from 'vitest';
import type { Fault } from '#interfaces';
import type { FaultStep } from '#nemesis';
import { equalNodes } from '#nemesis';
import { type Avoided, avoidedOf, avoidedRace, avoiding, widened } from './avoidance.ts';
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

test('a trigger that needs another step is muted only after one like it, until it is widened', () => {
  const avoided = learned(on('pause', 'n1'), on('kill', 'n2'));
  const faults = [on('kill', 'n1'), on('pause', 'n3'), on('kill', 'n3')];
  expect(left(avoided, ...faults)).toEqual(faults.slice(0, 2));
  expect(left(widened(avoided), ...faults)).toEqual([faults[1]]);
});

test('a plan without such a step stays as it is', () => {
  const plan = densePlan([on('pause', 'n1')]);
  expect(avoiding(plan, [learned(on('kill', 'n1'))])).toBe(plan);
});

test('a race rules out the holds in its functions, and all holds once it is widened', () => {
  const plain = densePlan([on('pause', 'n1')]);
  const [plan, race] = [{ ...plain, races: 'all' } as const, avoidedRace(['put'])];
  expect(avoiding(plain, [race])).toBe(plain);
  expect(avoiding(plan, [race, avoidedRace(['get'])])).toMatchObject({ ...plan, holds: { without: ['put', 'get'] } });
  expect(avoiding(plan, [widened(race)]).races).toBeUndefined();
  expect(avoiding({ ...plain, races: ['put'] }, [race]).races).toBeUndefined();
});

import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import type { RunPlan } from '#harness/plan';
import type { DiskCall, NamedPlaces, Place } from '#interfaces';
import { placeFault, placeRuleOf, scheduleOf } from '#nemesis';
import { type KnownPlaces, withLocalPlaces } from './local-places.ts';

function at(text: string): Place {
  const [call, files = '', ...stack] = text.split('|');
  return { kind: 'call', call: call as DiskCall, files, stack };
}

/** The places at which a fault waits in three runs in a row. */
function chosen(place: Place | NamedPlaces, known: Partial<KnownPlaces>): readonly unknown[] {
  const schedule = [{ atMs: 0, healAfterMs: 1, plan: placeFault(place, 'crash-before', ['n1'], seededRng(1)) }];
  const all = { stored: [], local: [], hasStruck: () => false, ...known };
  return [0, 1, 2].map((turn) => {
    const plan = withLocalPlaces({ schedule: scheduleOf(schedule) } as unknown as RunPlan, all, turn).schedule.steps[0]
      ?.plan;
    return plan?.on === 'nodes' ? placeRuleOf(plan.fault)?.place : null;
  });
}

const wanted = at('sync|data/log|flush|compact|main');
const unrelated = [at('write|data/log|flush|compact|main'), at('sync|data/meta|flush|compact|main')];

test('a call that the local build has is kept, and so is one without a similar call', () => {
  const local = [at('sync|data/log|flush|compact|serve|main'), wanted];
  expect(chosen(wanted, { local })).toEqual([wanted, wanted, wanted]);
  expect(chosen(wanted, { local: unrelated })).toEqual([wanted, wanted, wanted]);
});

test('a call with inlined functions becomes the same call with the most similar stack', () => {
  const inlined = at('sync|data/log|compact|main');
  const local = [...unrelated, at('sync|data/log|append|main'), inlined];
  expect(chosen(wanted, { local })).toEqual([inlined, inlined, inlined]);
});

test('calls that fit equally well take turns', () => {
  const [one, other] = [at('sync|data/log|serve|main'), at('sync|data/log|main')];
  expect(chosen(wanted, { local: [one, one, other] })).toEqual([one, other, one]);
});

test('a function takes turns with its first change of the disk, until a fault has struck in it', () => {
  const entry = { kind: 'function', name: 'compact' } as const;
  const inlined = at('sync|data/log|main');
  const stored = [at('write|data/log|append|main'), at('open|data/log|compact|main'), wanted];
  expect(chosen(entry, { stored, local: [inlined] })).toEqual([entry, inlined, entry]);
  expect(chosen(entry, { stored, local: [inlined], hasStruck: () => true })).toEqual([entry, entry, entry]);
});

import { expect, test } from 'vitest';
import type { RunPlan } from '#harness/plan';
import { type MadeRun, madeRun } from '../verdict/testing/made-run.ts';
import { accountOfRun, unmetDemands } from './account-of-run.ts';
import { untestedOf } from './account-words.ts';

type Offer = NonNullable<RunPlan['offer']>;

const offer: Offer = { can: ['simulation'], faults: [], without: [], workloads: [], settings: [], limits: [] };

function accountWith(made: MadeRun, plan: Partial<RunPlan>): ReturnType<typeof accountOfRun> {
  const { judgement, ops } = madeRun(made);
  return accountOfRun({ judgement: { ...judgement, plan: { ...judgement.plan, offer, ...plan } }, ops });
}

function reasonFor(name: string, changes: Partial<Offer>): string | undefined {
  const { missing } = accountWith({ struck: ['kill'] }, { offer: { ...offer, ...changes } });
  return untestedOf(missing).find(({ names }) => names.includes(name))?.reason;
}

test('a run is unknown without each fault that its user has named', () => {
  const unmet = (made: MadeRun, plan: Partial<RunPlan> = {}): readonly string[] =>
    unmetDemands(accountWith(made, { owedFaults: ['fault:kill@api', 'fault:kill@db'], ...plan }), []).map(
      ({ verdict, sentence }) => `${verdict}: ${sentence}`,
    );
  expect(unmet({ struck: ['kill@api', 'kill@db'] })).toEqual([]);
  expect(unmet({ struck: ['kill@api'], idle: ['kill@db'] })).toEqual([
    'unknown: not tested: kill@db (--nemesis asks for it, but it never took effect)',
  ]);
  expect(unmet({ struck: ['kill@api'], muted: ['kill@db'] })).toEqual([]);
  expect(unmet({ struck: ['kill@api'] }, { isEdited: true })).toEqual([]);
});

test.for<[string, Partial<Offer>, string | undefined]>([
  ['kill', {}, undefined],
  ['stop', {}, ' (name them in --nemesis)'],
  ['stop', { refused: ['stop'] }, ' (that needs --environment sim)'],
  ['link', {}, ' (that needs --environment sim)'],
  ['link', { can: [] }, ' (that cannot run in this set-up)'],
  ['power', {}, ' (the definition names no folder with data)'],
  ['compact', { faults: ['compact'] }, ' (name them in --nemesis)'],
  ['remove-member', { faults: [] }, undefined],
  ['recreate', { faults: ['recreate'] }, ' (that cannot run in this set-up)'],
  ['the workload bank', { workloads: ['bank'] }, ' (other runs can have them)'],
])('the reason for %s with %j is %s', ([name, changes, reason]) => {
  expect(reasonFor(name, changes)).toBe(reason);
});

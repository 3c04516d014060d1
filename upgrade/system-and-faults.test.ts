import { expect, test } from 'vitest';
import { logPattern } from '#definitions';
import type { RunPlan } from '#harness/plan';
import { timesOf } from '#nemesis';
import { upgradeBundledFaults } from './bundled-faults.ts';
import { upgradePlannedDefinition } from './definition-plan.ts';
import { upgradeSystemAndFaults } from './system-and-faults.ts';

const stepOf = (plan: object) => ({ atMs: 0, healAfterMs: 100, plan });
const system = { name: 'store', alarms: [], allowedAlarms: [], times: { ...timesOf({}), startMs: 7 } };

test('a definition loses its switches, and gets the usual times', () => {
  const switches = { asksLeavingMember: true, namesFailedNode: true, acceptsFollowers: true, hidesAfterJudging: true };
  expect(upgradeSystemAndFaults({ system: { name: 'store', alarms: ['panic'], ...switches } })).toEqual({
    system: { name: 'store', alarms: ['panic'], allowedAlarms: [], times: timesOf({}) },
  });
  expect(upgradeSystemAndFaults({ system })).toEqual({ system });
});

test('an alarm that was a plain text does not become a regular expression', () => {
  const matches = (stored: object): readonly boolean[] =>
    ['in /a|b/ now', 'a'].map(logPattern(upgradePlannedDefinition(stored).alarms.join()));
  expect(matches({ alarms: ['/a|b/'] })).toEqual([true, false]);
  expect(matches({ alarms: ['/a|b/'], allowedAlarms: [] })).toEqual([true, true]);
});

test('the built-in node gets a quorum system and its variants, and loses the version of its rules', () => {
  const sizes = { nodes: 3, phase1: 2, classic: 2, fast: null };
  expect(upgradeSystemAndFaults({ quorums: sizes, rulesVersion: 1 })).toEqual({
    quorums: { kind: 'cardinality', ...sizes },
    messages: null,
    variants: { votes: 'proposer', recovery: 'coordinated', firstLeader: 'elected' },
  });
});

test('faults and episodes get their names of today, unless a definition has given that name', () => {
  const planOf = (fault: object) => ({
    nemesis: 'kill,quorums',
    episodes: 'pile,end',
    schedule: [stepOf({ on: 'nodes', fault })],
  });
  expect(upgradeSystemAndFaults(planOf({ kind: 'quorums' }))).toMatchObject({
    nemesis: 'kill,quorum-change',
    episodes: 'deposed,end',
  });
  expect(upgradeSystemAndFaults(planOf({ kind: 'action', name: 'quorums' }))).toMatchObject({
    nemesis: 'kill,quorums',
  });
});

test('scripted scenes become drawn ones, if the messages of the nodes can be held', () => {
  const step = stepOf({ on: 'quorums', isLeaderless: true, choice: { variant: 'duel', rival: 'cas' } });
  const plan = { nemesis: 'quorum:duel', schedule: [step, step], system };
  expect(upgradeSystemAndFaults(plan)).toMatchObject({
    schedule: [0, 1].map((seed) => ({ plan: { scenes: { seed, troubles: ['none', 'late-messages'] } } })),
  });
  const foreign = { ...plan, system: { ...system, isForeign: true } };
  expect(upgradeSystemAndFaults(foreign)).toEqual(foreign);
});

test('a custom fault that became a kind runs as that kind, unless the definition has its own', () => {
  const planOf = (faultKinds: readonly string[], ...plans: readonly object[]) =>
    ({ faultKinds, schedule: { kind: 'windows', steps: plans.map(stepOf) } }) as unknown as RunPlan;
  const stored = planOf(
    ['kill', 'own'],
    { on: 'nodes', fault: { kind: 'own', name: 'replace-member', nodes: ['n1'] } },
    { on: 'leader', kind: 'own', name: 'upgrade' },
  );
  expect(upgradeBundledFaults(stored, {})).toEqual(
    planOf(
      ['kill'],
      { on: 'nodes', fault: { kind: 'replace-member', variant: 'dead', nodes: ['n1'] } },
      { on: 'leader', kind: 'upgrade', variant: 'rollback' },
    ),
  );
  expect(upgradeBundledFaults(stored, { upgrade: {}, 'replace-member': {} })).toBe(stored);
});

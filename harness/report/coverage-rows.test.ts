import { expect, test } from 'vitest';
import { faultCoverage } from '#harness/judge/testing';
import { type FaultStep, scheduleOf } from '#nemesis';
import { coverageRows, missedTargets } from './coverage-rows.ts';

const nodes = ['n1', 'n2', 'n3'];
const times = { atMs: 0, healAfterMs: 1000 };
const kill = (target: string): FaultStep => ({
  ...times,
  plan: { on: 'nodes', target, fault: { kind: 'kill', nodes: ['n2'] } },
});
const schedule: readonly FaultStep[] = [
  kill('one'),
  kill('one'),
  { ...times, plan: { on: 'leader', kind: 'kill' } },
  kill('n3'),
  kill('all'),
];

test('the table shows the outcomes for each fault and target, and which never occurred', () => {
  const coverage = faultCoverage({ schedule: scheduleOf(schedule), nodes, nemesis: 'kill,partition:bridge' }, [
    { number: 1, outcome: 'effective' },
    { number: 2, outcome: 'not-effective' },
    { number: 3, outcome: 'no-target' },
    { number: 4, outcome: 'effective' },
  ]);
  expect(coverageRows(coverage)).toEqual([
    ['fault', 'target', 'effective', 'without effect', 'skipped'],
    ['kill', 'one', 1, 1, 0],
    ['kill', 'all', 0, 0, 1],
    ['kill', 'leader', 0, 0, 1],
    ['kill', 'n3', 1, 0, 0],
  ]);
  expect(missedTargets(coverage)).toEqual(['Targets never hit: kill on minority, majority']);
});

test('no target is called missing if the faults name none', () => {
  const aimed: FaultStep = {
    ...times,
    aim: 'leader',
    plan: { on: 'nodes', target: null, fault: { kind: 'kill', nodes: ['n1'] } },
  };
  const coverage = faultCoverage({ schedule: scheduleOf([aimed], { when: 'any' }), nodes, nemesis: 'kill' }, [
    { number: 1, outcome: 'effective' },
  ]);
  expect(missedTargets(coverage).join()).not.toContain('Targets never hit');
});

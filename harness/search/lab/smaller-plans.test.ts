import { expect, test } from 'vitest';
import { preparePaxosRun } from '#cluster-node/system';
import { checkSchedule } from '#harness/judge/testing';
import { firstNodes } from '#nemesis';
import { faultText, withHitTargets } from './edit-plan.ts';
import { smallerPlans } from './smaller-plans.ts';

const planOf = (nemesis: string, timeLimit: string) => preparePaxosRun('register', { seed: '1', nemesis, timeLimit });
const smaller = (nemesis: string, timeLimit: string) => [
  ...smallerPlans(planOf(nemesis, timeLimit), (plan, count) => ({ ...plan, ...firstNodes(plan, count) })),
];

test('faults go first, then time, clients, keys and nodes; a node that a fault hits stays', () => {
  expect(smaller('kill@n4', '10').map(({ change }) => change)).toEqual([
    'without faults',
    'windows of 5 s',
    '1 client',
    '2 clients',
    '5 clients',
    '1 key for register',
    '2 keys for register',
    '4 nodes',
  ]);
});

test('no smaller plan requests a fault that it lacks, or has a window after its end', () => {
  const plans = smaller('partition,kill,pause,clock,quorum', '100');
  expect(plans.length).toBeGreaterThan(20);
  for (const { one } of plans) {
    expect(checkSchedule([], one, { isWhole: false })).toEqual([]);
    expect(one.schedule.steps.filter(({ atMs, healAfterMs }) => atMs + 2 * healAfterMs > one.timeLimitMs)).toEqual([]);
  }
});

test('a fault on the leader is aimed at the node that it hit, unless it found none', () => {
  const plan = planOf('kill@leader', '20');
  const fault = { kind: 'kill', nodes: ['n3'] } as const;
  const hit = withHitTargets(plan, [{ phase: 'inject', window: 1, fault, target: 'leader', leader: 'n3' }]);
  expect(hit.schedule.steps.map((step) => faultText(step.plan))).toEqual(['kill on the leader', 'kill n3']);
  expect(hit.isEdited).toBe(true);
  expect(withHitTargets(plan, [])).toBe(plan);
});

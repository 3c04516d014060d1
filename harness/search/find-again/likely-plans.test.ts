import { expect, test } from 'vitest';
import { prepareRun, type TestedSystem } from '#harness/plan';
import { testedDefinition } from '../../../definitions/tested-definition.ts';
import { faultsOf, stepsOf } from '../explain/testing/model-laboratory.ts';
import { type LikelyPlan, planOfRivals, plansOfRealRun } from './likely-plans.ts';

const server = { process: () => 'exec server', ready: async () => true };
const common = { ready: server.ready, workloads: { register: () => ({ perform: async () => null }) } };
const definitions = {
  plain: { ...common, ...server, nodes: 5 },
  roles: { ...common, roles: { api: { ...server, clients: true }, db: server } },
};

/** A run that has failed after `count` steps, and its first likely plans. */
function failed(
  options: object,
  count: number,
  leader: string | null = null,
  name: keyof typeof definitions = 'plain',
) {
  const system: TestedSystem = testedDefinition({ name, source: name, definition: definitions[name] });
  const plan = prepareRun(
    'register',
    { environment: 'sim', seed: '1', timeLimit: '60', rate: '500', ...options },
    system,
  );
  const steps = stepsOf(plan)
    .slice(0, count)
    .map((step) => ({ ...step, leader }));
  const violation = {
    kind: 'lost',
    family: 'data',
    sentence: '',
    check: '',
    place: null,
    atMs: 1000 * count + 600,
  } as const;
  const course = { plan, steps, nearest: steps.slice(-1), violation, harmMs: violation.atMs };
  const plans = plansOfRealRun(system.open(plan), system, course);
  return { plan, steps, likely: Array.from({ length: 12 }, () => plans.next().value as LikelyPlan) };
}

const kindsOf = (plans: readonly LikelyPlan[]): readonly string[] => [
  ...new Set(plans.flatMap(({ plan }) => faultsOf(plan).map(({ kind }) => kind))),
];

test('the stored seed comes first, and no plan has a fault that came only after the violation', () => {
  const { plan, steps, likely } = failed({ nemesis: 'partition,pause' }, 1);
  expect(likely[0]?.plan).toMatchObject({ seed: plan.seed, schedule: { steps: [plan.schedule.steps[0]] } });
  expect(kindsOf(likely)).toEqual([steps[0]?.fault.kind]);
  expect(new Set(likely.map((one) => one.plan.seed)).size).toBe(likely.length);
});

test('a failure without faults gets more operations in each turn, up to the stored rate', () => {
  const { likely } = failed({ nemesis: 'none', timeLimit: '10' }, 0);
  expect(likely.slice(0, 6).map(({ plan }) => plan.ratePerSecond)).toEqual([60, 120, 240, 480, 500, 500]);
});

test('a fault that has hit the leader is aimed at the leader', () => {
  const [stored, aimed] = failed({ nemesis: 'pause@n3' }, 1, 'n3').likely;
  expect([stored?.mayStray, aimed?.mayStray]).toEqual([true, false]);
  expect(aimed?.plan.schedule.steps[0]).toMatchObject({ aim: 'leader', plan: { fault: { nodes: ['n1'] } } });
});

test('it is aimed so too if a later window has overlapping faults', () => {
  const { plan, likely } = failed({ nemesis: 'partition,pause,kill' }, 1, 'n3');
  expect(plan.schedule.steps.map((step) => step.plan.on)).toContain('overlap');
  expect(likely[1]?.plan.schedule.steps[0]).toMatchObject({ aim: 'leader' });
});

test('the plan of the rivals has only their faults', () => {
  const { plan, steps } = failed({ nemesis: 'partition,pause' }, 4);
  expect(
    kindsOf([
      planOfRivals(
        plan,
        steps.filter(({ fault }) => fault.kind === 'pause'),
        0,
      ),
    ]),
  ).toEqual(['pause']);
});

test.each([
  ['plain', { nemesis: 'clock' }],
  ['plain', { nemesis: 'partition,pause', when: 'any' }],
  ['roles', { nemesis: 'pause' }],
] as const)('each plan for a %s system with %o has faults and an end', (name, options) => {
  for (const { plan } of failed(options, 3, 'n2', name).likely) {
    expect(faultsOf(plan)).not.toEqual([]);
    expect([plan.timeLimitMs, plan.ratePerSecond].every(Number.isFinite)).toBe(true);
  }
});

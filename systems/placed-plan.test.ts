import { expect, test } from 'vitest';
import { type DefinedRunPlan, ownImage } from '#definitions';
import { prepareRun } from '#harness/plan';
import { testedDefinition } from '../definitions/tested-definition.ts';
import { placedPlan } from './placed-plan.ts';

const local = {
  process: () => 'exec server',
  ready: async () => true,
  workloads: { register: () => ({ perform: async () => null }) },
};
const system = testedDefinition({
  name: 'kv',
  source: 'kv',
  definition: { ...local, image: 'kv:1', command: () => 'server' },
});
const planIn = (environment: string, more: object = {}): DefinedRunPlan =>
  prepareRun('register', { environment, seed: '1', nemesis: 'pause', ...more }, system);

test.each([
  ['docker', {}, 'sim', ownImage],
  ['docker', { image: 'kv:2' }, 'sim', 'kv:2'],
  ['process', {}, 'sim', null],
  ['sim', { image: ownImage }, 'docker', null],
  ['sim', { image: 'kv:2' }, 'docker', 'kv:2'],
])('a plan from %s with %o runs in %s with the image %s', (from, more, environment, image) => {
  const plan = planIn(from, more);
  expect(placedPlan(plan, environment, system)).toMatchObject({
    environment,
    seed: 1,
    schedule: plan.schedule,
    system: { image },
  });
});

test('the power failures of real nodes tear no writes in the simulator either', () => {
  const plan = planIn('process');
  const power = { on: 'nodes', target: null, fault: { kind: 'power', nodes: ['n1'] } } as const;
  const schedule = { kind: 'windows', steps: [{ atMs: 0, healAfterMs: 1, plan: power }] } as const;
  expect(placedPlan({ ...plan, schedule }, 'sim', system).hasRealPower).toBe(true);
  expect(placedPlan(plan, 'sim', system)).not.toHaveProperty('hasRealPower');
});

test('the services of a Compose file are simulated from their own images', () => {
  const { process: _process, ...clients } = local;
  const composed = testedDefinition({
    name: 'kv',
    source: 'kv',
    nodes: ['db'],
    definition: { ...clients, compose: 'compose.yaml' },
  });
  const plan = prepareRun('register', { environment: 'docker', seed: '1', nemesis: 'pause' }, composed);
  expect(placedPlan(plan, 'sim', composed)).toMatchObject({ environment: 'sim', system: { image: null } });
});

test('a plan stays as it is in its own environment', () => {
  const plan = planIn('docker');
  expect(placedPlan(plan, 'docker', system)).toBe(plan);
});

test('real nodes get no early end, and refuse held threads', () => {
  expect(placedPlan({ ...planIn('sim'), endsAtViolation: true }, 'process', system)).not.toHaveProperty(
    'endsAtViolation',
  );
  expect(() => placedPlan({ ...planIn('sim'), races: 'all' }, 'process', system)).toThrow('only in the simulator');
});

test('a definition without an image is refused in Docker', () => {
  const plain = testedDefinition({ name: 'kv', source: 'kv', definition: local });
  expect(() => placedPlan(planIn('sim'), 'docker', plain)).toThrow('--environment docker');
});

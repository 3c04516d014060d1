import { describe, expect, test } from 'vitest';
import { seededRng } from '#foundation';
import type { FoundNode } from '#harness/cluster';
import { prepareRun, type RunPlan } from '#harness/plan';
import { stepFault, writtenSteps } from '#harness/search/testing';
import { exposedNodes, type Fault, hitLinks, triggerSorts } from '#nemesis';
import type { SystemDefinition } from './definition.ts';
import { type TestedDefinition, testedDefinition } from './tested-definition.ts';

const common = { ready: async () => true, workloads: { register: () => ({ perform: async () => null }) } };
const roles = { api: { clients: true, count: 2 }, worker: {}, db: { port: 5432, ports: { admin: 9000 } } };
const programs = tested({ process: () => 'serve', roles });
const images = tested({ image: 'shop', roles: { ...roles, worker: { command: ({ address }) => `work ${address}` } } });
const services = tested(
  { compose: 'compose.yaml', roles: { api: { clients: true, services: ['api'] }, db: { services: ['db'] } } },
  ['api', 'db'].map((node) => ({
    node,
    service: node,
    origin: '',
    hasVolumes: false,
    isContacted: true,
    hasFixedAddress: node === 'db',
  })),
);

describe('a partition with two sides', () => {
  test.each([
    ['worker>db', 'worker>db'],
    ['db<worker', 'worker>db'],
    ['worker<>db', 'db>worker worker>db'],
    ['worker | db', 'db>worker worker>db'],
    ['api worker>db', 'api1>db api2>db worker>db'],
    ['api1,worker>db', 'api1>db worker>db'],
    ['db>api2+worker', 'db>api2 db>worker'],
    ['api:all>db:5432', 'api1>db api2>db, 5432 of db'],
    ['db:admin>worker', 'db>worker, admin of db'],
    ['worker<>api1 db:port', 'api1>worker db>worker worker>api1 worker>db, port of api1 db'],
  ])('%s cuts %s, in windows, in dense runs and in a test file', (target, expected) => {
    const plan = planned(programs, `partition@${target}`);
    const dense = planned(programs, `partition@${target}`, { when: 'write' });
    const [step = { fault: '' }] = writtenSteps(plan, 1);
    const system = programs.plan({ environment: 'sim' }, 'register');
    const setting = { ...system, system, zones: undefined, hasWindows: true, round: 0, rng: seededRng(1) };
    const read = [step, { fault: `partition@${target.replace(/[,+]/, ' ')}` }].map((one) => stepFault(one, setting));
    const faults = [...plan.schedule.steps, ...dense.schedule.steps, ...read].flatMap(({ plan: one }) =>
      one.on === 'nodes' ? one.fault : [],
    );
    expect([...new Set(faults.map(cutText))]).toEqual([expected]);
  });

  test('leaves the commas between faults alone', () => {
    expect(planned(programs, 'kill@api,partition@api,worker>db+pause@db,stop').faultKinds).toEqual([
      'kill',
      'overlap',
      'stop',
    ]);
  });

  test.each([
    ['partition@api>', 'does not have two sides'],
    ['partition@api>db>worker', 'does not have two sides'],
    ['partition@api>dbs', 'did you mean "db"?'],
    ['partition@db<>db', 'needs two different nodes'],
    ['partition@db:5432', 'a port needs both sides'],
    ['partition@api:80>db:5432', 'has one port'],
    ['partition@api>db:70000', 'write a number from 1 to 65535, or "port" for its main port, or "admin"'],
    ['link@api>db:5432', 'only partition takes a port'],
  ])('%s is refused', (nemesis, text) => {
    expect(() => planned(programs, nemesis)).toThrow(text);
  });

  test('knows a port of a local process only if it has a proxy', () => {
    expect(() => planned(programs, 'partition@api>db:9000', { environment: 'process' })).not.toThrow();
    expect(() => planned(programs, 'partition@api>db:80', { environment: 'process' })).toThrow(
      'cannot cut the port "80"',
    );
  });
});

describe('the variants of a kill', () => {
  test('come only by name, and have sorts of their own', () => {
    const sorts = (nemesis: string): readonly string[] => [
      ...new Set(planned(images, nemesis, { when: 'any' }).schedule.steps.flatMap(({ plan }) => triggerSorts(plan))),
    ];
    expect(['kill', 'kill:vanish', 'kill:move'].map(sorts)).toEqual([
      ['restart'],
      ['restart', 'vanish'],
      ['restart', 'move'],
    ]);
  });

  test('move only the nodes that are known by their names', () => {
    const movable = (system: TestedDefinition, environment: string): readonly string[] => {
      const plan = system.plan({ environment }, 'register');
      return plan.can.has('new-address') ? exposedNodes(plan, { kind: 'kill', variant: 'move' }) : [];
    };
    expect(movable(images, 'sim')).toEqual(['api1', 'api2', 'db']);
    expect([movable(services, 'sim'), movable(services, 'docker')]).toEqual([['api'], ['api']]);
    expect([movable(programs, 'sim'), movable(images, 'docker'), movable(services, 'kubernetes')]).toEqual([
      [],
      [],
      [],
    ]);
    expect(JSON.stringify(planned(images, 'kill:move').schedule)).not.toContain('worker');
  });

  test.each([
    [services, 'kill:move@db', 'sim', 'has to keep its address, because the Compose file gives db "ipv4_address"'],
    [images, 'kill:move@worker', 'sim', 'because the definition gives it {address}'],
    [services, 'kill:vanish-move@db', 'sim', 'has to keep its address'],
    [services, 'recreate', 'docker', 'spares each service without a volume'],
    [images, 'recreate@db', 'sim', 'has no node here that can get a new container'],
    [programs, 'kill:move', 'sim', 'has no node here that can get another address'],
    [programs, 'kill:vanish', 'process', 'cannot stay half-open'],
    [programs, 'crash+kill:vanish', 'sim', 'ends with a plain kill'],
    [programs, 'kill:vansh', 'sim', 'did you mean "vanish"?'],
  ])('are refused where they cannot work (%#)', (system, nemesis, environment, text) => {
    expect(() => planned(system, nemesis, { environment })).toThrow(text);
  });
});

function tested(keys: Partial<SystemDefinition>, found?: readonly FoundNode[]): TestedDefinition {
  const external = found && { nodes: found.map(({ node }) => node), found };
  return testedDefinition({ name: 'shop', source: './shop.ts', definition: { ...common, ...keys }, ...external });
}

function planned(system: TestedDefinition, nemesis: string, more: Readonly<Record<string, string>> = {}): RunPlan {
  return prepareRun('register', { environment: 'sim', seed: '1', timeLimit: '60', nemesis, ...more }, system);
}

function cutText(fault: Fault): string {
  const links = hitLinks(fault).map(({ from, to }) => `${from}>${to}`);
  const port = fault.kind === 'partition' ? fault.port : undefined;
  return `${links.toSorted().join(' ')}${port === undefined ? '' : `, ${port.name} of ${port.of.join(' ')}`}`;
}

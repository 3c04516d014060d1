import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import type { Fault, Role } from '#interfaces';
import { hitLinks, hitNodes } from './allowed-faults.ts';
import { renamedFault, trueNames } from './dense/anchor.ts';
import { parseWhen } from './dense/cue.ts';
import { faultOnLeader } from './fault-plan.ts';
import type { FaultStep } from './fault-schedule.ts';
import { parseFaultSpecs } from './fault-spec.ts';
import { roleOfNode } from './roles.ts';
import { planSchedule } from './schedule.ts';

const roles: readonly Role[] = [
  { name: 'api', nodes: ['api1', 'api2'], servesClients: true, isDataless: true },
  { name: 'db', nodes: ['db1', 'db2'], servesClients: false, hasLeader: true, faults: ['kill', 'partition', 'flush'] },
  {
    name: 'etcd',
    nodes: ['etcd1', 'etcd2', 'etcd3'],
    servesClients: false,
    hasLeader: true,
    faults: ['pause', 'power'],
  },
  { name: 'mail', nodes: ['mail'], servesClients: false, faults: [] },
];
const cluster = { nodes: roles.flatMap(({ nodes }) => nodes), roles };

function planned(text: string, when: string | null = null, episodes?: readonly string[]): readonly FaultStep[] {
  return planSchedule({
    ...cluster,
    specs: parseFaultSpecs(text, cluster.nodes, { roles, actions: { flush: null } }),
    when:
      when === null
        ? null
        : { ...parseWhen(when, {}), ...(episodes && { episodes: episodes.map((name) => ({ name })) }) },
    actionsForPlaces: [],
    clockMode: 'wall',
    timeLimitMs: when === null ? 200_000 : 60_000,
    intervalMs: 1000,
    rng: seededRng(1),
  });
}

/** Each fault that the steps may become, whichever node is the anchor. */
function faultsOf(steps: readonly FaultStep[]): readonly Fault[] {
  return steps.flatMap((step) =>
    (step.plan.on === 'overlap' ? step.plan.parts : [step.plan]).flatMap((plan) => {
      if (plan.on !== 'nodes') return plan.on === 'leader' ? [faultOnLeader(plan, cluster.nodes, 'db2')] : [];
      const anchors = step.aim === undefined ? [null] : [null, ...(step.cue?.among ?? cluster.nodes)];
      return anchors.map((anchor) => renamedFault(plan.fault, trueNames(cluster, step, anchor)));
    }),
  );
}

function hits(steps: readonly FaultStep[]): string {
  const all = faultsOf(steps).flatMap((fault) =>
    hitNodes(fault).map((node) => `${fault.kind} ${roleOfNode(cluster, node)?.name}`),
  );
  return [...new Set(all)].toSorted().join(', ');
}

test.each([null, 'any'])('each kind hits all roles that may get it and no other, with --when %s', (when) => {
  expect(hits(planned('kill,pause,crash,power,clock,link', when))).toBe(
    'clock api, crash db, kill api, kill db, pause api, pause etcd, power etcd',
  );
  expect(hits(planned('flush', when))).toBe('action api');
  expect(hits(planned('flush@db,kill@api,pause@etcd:majority', when))).toBe('action db, kill api, pause etcd');
});

test.each([null, 'any'])('a link is hit only if one of its ends may get the fault, with --when %s', (when) => {
  const links = faultsOf(planned('partition,link,connection', when)).flatMap((fault) =>
    hitLinks(fault).map(({ from, to }) => `${fault.kind} ${from}>${to}`),
  );
  expect(links).toContain('partition db1>mail');
  expect(links.filter((link) => !/api|^partition (?!clients).*db/.test(link))).toEqual([]);
});

test('a crash needs data in the first start, and none in a function', () => {
  expect(hits(planned('kill,power', 'any', ['first-start']).filter((step) => step.isInFirstStart))).toBe('crash db');
  expect(hits(planned('crash', 'function=pay').filter((step) => step.isFallback !== true))).toBe('crash api, crash db');
});

test('a fault at an event waits for a node that it may hit, and follows it to its role', () => {
  const steps = planned('pause', 'sync');
  expect(steps[0]?.cue?.among).toEqual(['api1', 'api2', 'etcd1', 'etcd2', 'etcd3']);
  expect(faultsOf(steps.slice(0, 1)).slice(1).flatMap(hitNodes)).toEqual(steps[0]?.cue?.among);
});

test.each([
  ['kill@api:all', { target: 'api:all', fault: { nodes: ['api1', 'api2'] } }],
  ['kill@all', { fault: { nodes: ['api1', 'api2', 'db1', 'db2'] } }],
  ['pause@etcd:minority', { fault: { nodes: [expect.stringMatching(/^etcd/)] } }],
  ['kill@db:leader+pause@etcd:leader', { parts: [{ on: 'leader' }, { on: 'leader', role: 'etcd' }] }],
  ['partition@api>mail', { target: 'api>mail', fault: { grudge: { mail: ['api1', 'api2'] } } }],
  ['partition:isolate@api1>db', { fault: { grudge: { api1: ['db1', 'db2'], db1: ['api1'], db2: ['api1'] } } }],
  ['link@api>api', { fault: { links: { api1: ['api2'], api2: ['api1'] } } }],
])('%s', (text, plan) => expect(planned(text)[0]?.plan).toMatchObject(plan));

test.each([
  ['kill@etcd2', '"faults" of the role etcd does not list kill'],
  ['pause@leader', '"faults" of the role db does not list pause'],
  ['crash@db+power', '"faults" of the role db does not list power'],
  ['partition@etcd>mail', 'of the role mail does not list partition'],
  ['stall:sync@api', 'the role api keeps no data'],
  ['disk', 'the role api keeps no data, and "faults" of the role db does not list disk'],
  ['partition:clients@db', 'the role db serves no clients'],
  ['kill@api:leader', 'the role api has no leader'],
  ['kill@api+pause@api1', 'cannot hit the same node'],
  ['kill@apy', 'did you mean "api"?'],
  ['kill@ecd:all', 'unknown role "ecd"; did you mean "etcd"?'],
  ['kill@api:al', 'did you mean "api:all"?'],
  ['link@api>mails', 'unknown role or node "mails"; did you mean "mail"?'],
])('%s is refused', (text, reason) => expect(() => planned(text)).toThrow(reason));

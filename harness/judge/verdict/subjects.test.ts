import { expect, test } from 'vitest';
import { prepareRun, type RunPlan } from '#harness/plan';
import { faultOnLeader, faultSource, namedFaults } from '#nemesis';
import type { SystemDefinition } from '../../../definitions/definition.ts';
import { testedDefinition } from '../../../definitions/tested-definition.ts';
import { askedFaults } from './asked-faults.ts';
import { subjectOfEntry, subjectsOfFault } from './subjects.ts';

const shared = { ready: async () => true, workloads: { register: () => ({ perform: async () => null }) } };
const role = { process: () => 'exec store', count: 3 };
const equalNodes: SystemDefinition = { ...shared, process: role.process, nodes: 5, leader: async () => true };
const withRoles: SystemDefinition = {
  ...shared,
  roles: { api: { ...role, clients: true }, db: { ...role, leader: async () => true } },
};

/** The subjects that the runs with `--nemesis ENTRY` lack, although all their faults take effect. Null: the entry is refused. */
function lacking(definition: SystemDefinition, nemesis: string, when?: string): readonly string[] | null {
  const system = testedDefinition({ name: 'kv', source: 'kv', definition });
  const options = {
    environment: 'sim',
    nemesis,
    nemesisInterval: '1',
    timeLimit: '12',
    seed: '1',
    ...(when && { when }),
  };
  let plan: RunPlan;
  try {
    plan = prepareRun(undefined, options, system);
  } catch {
    return null;
  }
  const shown = plan.schedule.steps.flatMap((step) =>
    (step.plan.on === 'overlap' ? step.plan.parts : [step.plan]).flatMap((part) => {
      if (part.on === 'quorums') return [];
      const fault = part.on === 'leader' ? faultOnLeader(part, plan.nodes, plan.nodes.at(-1) ?? '') : part.fault;
      return subjectsOfFault(fault, plan, step.plan);
    }),
  );
  return askedFaults(nemesis, plan, {})
    .map(subjectOfEntry)
    .filter((subject) => !shown.includes(subject));
}

const entries = namedFaults
  .filter(({ kind }) => kind !== 'quorum')
  .flatMap(({ word, kind }) => [word, ...faultSource(kind).variants.map((variant) => `${word}:${variant}`)]);

test.each([
  ['equal nodes', equalNodes, ['', '@one', '@leader', '@majority', '@n2', '@n1>n2']],
  ['roles', withRoles, ['@db', '@db:all', '@db:leader', '@db2', '@api>db']],
] as const)('the runs of each entry of --nemesis can show it, with %s', (_, definition, targets) => {
  const all = [
    ...entries.flatMap((entry) => targets.map((target) => `${entry}${target}`)),
    'crash+power',
    'partition+kill@all',
  ];
  const results = all.flatMap((entry) => [lacking(definition, entry), lacking(definition, entry, 'any')]);
  expect(results.filter((subjects) => subjects !== null).length).toBeGreaterThan(100);
  expect([...new Set(results.flatMap((subjects) => subjects ?? []))]).toEqual([]);
});

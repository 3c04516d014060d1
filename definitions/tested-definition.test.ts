import { describe, expect, test } from 'vitest';
import { UsageError } from '#foundation';
import { type AskedRun, prepareRun } from '#harness/plan';
import { reproduceLine } from '#harness/report';
import { isImpatient } from '#harness/run/testing';
import { definedProfile } from './defined-profile.ts';
import type { LoadedDefinition } from './definition-file.ts';
import {
  type DefinedRunPlan,
  type DefinitionOptions,
  type DefinitionToRun,
  testedDefinition,
} from './tested-definition.ts';

const database: LoadedDefinition = {
  name: 'database',
  source: './database.ts',
  definition: {
    image: 'database',
    nodes: 1,
    processes: { agent: () => 'exec agent' },
    settings: { isolation: 'serializable', cache: '1' },
    choices: { isolation: ['serializable', 'repeatable read'], cache: 'number' },
    promises: ({ isolation }) => (isolation === 'serializable' ? 'serializable' : 'snapshot-isolation'),
    load: { concurrency: '7', rate: '300', lists: { keysInUse: 3, appendsPerKey: 64, microsMax: 2 } },
    ready: async () => true,
    workloads: { append: () => ({ perform: async () => null }), register: () => ({ perform: async () => null }) },
  },
};

type AskedDefinedRun = AskedRun & Partial<DefinitionOptions>;

function prepareDefinedRun(preset: string, asked: AskedDefinedRun, loaded: DefinitionToRun): DefinedRunPlan {
  return prepareRun(preset, asked, testedDefinition(loaded));
}

function lineOf(plan: DefinedRunPlan): string {
  return reproduceLine({ plan, profile: definedProfile(plan, async () => ({})) }, null);
}

function planned(scenario: string, asked: Partial<AskedDefinedRun> = {}): DefinedRunPlan {
  return prepareDefinedRun(scenario, { seed: '7', nemesis: 'none', ...asked }, database);
}

describe('transactions are checked against', () => {
  test.each<[string, Partial<AskedDefinedRun>, string]>([
    ['what the system promises', {}, 'serializable'],
    ['what it promises with these settings', { set: ['isolation=repeatable read'] }, 'snapshot-isolation'],
    ['the model that was asked for', { set: ['isolation=repeatable read'], consistency: 'PL-3' }, 'serializable'],
  ])('%s', (_, asked, model) => {
    const plan = planned('append', asked);
    expect(plan.consistency).toBe(model);
    expect(lineOf(plan)).toContain(` --consistency ${model} `);
  });
});

test('the register workload does not accept a consistency model', () => {
  expect(planned('register')).not.toHaveProperty('consistency');
  expect(() => planned('register', { consistency: 'serializable' })).toThrow('use "run append"');
});

test('workloads can be combined, and one without a client is refused with the key to add', () => {
  expect(planned('register,append').consistency).toBe('serializable');
  expect(() => planned('register,keyed-set')).toThrow(
    /^--workload keyed-set: .* Add "keyed-set" to "workloads" in its definition/,
  );
});

test('a system defines its default load, and command-line options override it', () => {
  expect(planned('append')).toMatchObject({ concurrency: 7, ratePerSecond: 300, append: { appendsPerKey: 64 } });
  expect(planned('append', { concurrency: '2', rate: '5' })).toMatchObject({ concurrency: 2, ratePerSecond: 5 });
});

test.each<[Partial<AskedDefinedRun>, string]>([
  [{ consistency: 'serialisable' }, 'did you mean "serializable"?'],
  [{ set: ['isolation=repeatable'] }, '--set isolation "repeatable" is unknown; did you mean "repeatable read"?'],
  [{ set: ['cache=big'] }, '--set cache takes a whole number from 0'],
  [{ set: ['isolatoin=serializable'] }, 'did you mean "isolation"?'],
  [{ nemesis: 'quorum-change' }, '--nemesis quorum-change: database cannot change its quorums while it runs.'],
  [{ nemesis: 'kill@leader' }, 'does not report its leader. Add "leader" to its definition.'],
  [{ nemesis: 'power' }, 'Add "data" to its definition for containers'],
  [{ environment: 'process' }, 'Add "process" to its definition'],
])('%o is rejected with a one-line error', (asked, sentence) => {
  expect(() => planned('append', asked)).toThrow(UsageError);
  expect(() => planned('append', asked)).toThrow(sentence);
});

test('--image is refused for processes, which would ignore it', () => {
  const local = { ...database, definition: { ...database.definition, process: () => 'database' } };
  expect(() => prepareDefinedRun('append', { seed: '7', environment: 'process', image: 'database:2' }, local)).toThrow(
    '--image needs containers; use --environment docker or sim.',
  );
});

describe('externally defined nodes', () => {
  const { image: _image, nodes: _nodes, ...definition } = database.definition;
  const plan = (asked: Partial<AskedDefinedRun>, nodes = ['api-1', 'api-2', 'api-3']): DefinedRunPlan =>
    prepareDefinedRun(
      asked.workload ?? 'register',
      { seed: '7', nemesis: 'none', ...asked },
      { ...database, definition: { ...definition, containers: 'app=store' }, nodes },
    );

  test('keep their names, and the reproduce command omits --nodes', () => {
    const planned = plan({ nemesis: 'kill@api-2' });
    expect(planned.nodes).toEqual(['api-1', 'api-2', 'api-3']);
    expect(planned.schedule.steps[0]?.plan).toMatchObject({ fault: { kind: 'kill', nodes: ['api-2'] } });
    expect(lineOf(planned)).not.toContain('--nodes');
  });

  test.each<[Partial<AskedDefinedRun>, readonly string[], string]>([
    [{ nodes: '5' }, ['a'], '--nodes does not work here: the nodes are a, which are defined elsewhere.'],
    [{ image: 'x' }, ['a'], '--image does not work here'],
    [{}, ['a', 'clients'], 'a node cannot be called "clients"'],
    [{ linkDelay: '5' }, ['a', 'b'], 'has networks that are defined elsewhere'],
    [{ nemesis: 'link' }, ['a', 'b', 'c'], 'has no links here whose packets can be relayed'],
    [{ nemesis: 'power' }, ['a'], 'has no disks of its own here'],
    [{ nemesis: 'crash' }, ['a'], 'has containers that must outlive the run'],
    [{ workload: 'append' }, ['a'], 'may contain data from earlier runs; remove it in "prepare"'],
  ])('%o with nodes %o is rejected with a one-line error', (asked, nodes, sentence) => {
    expect(() => plan(asked, [...nodes])).toThrow(UsageError);
    expect(() => plan(asked, [...nodes])).toThrow(sentence);
  });
});

test('the first partition cuts a node off completely', () => {
  for (let seed = 1; seed <= 20; seed++) {
    const { schedule } = planned('register', { seed: String(seed), nodes: '3', nemesis: 'partition' });
    expect(schedule.steps[0]?.plan).toMatchObject({ fault: { variant: 'isolate' } });
  }
});

test('a fault can hit one process of a node', () => {
  const { schedule } = planned('register', { nodes: '3', nemesis: 'kill@agent:n2' });
  expect(schedule.steps[0]?.plan).toMatchObject({ fault: { kind: 'own', name: 'kill@agent', nodes: ['n2'] } });
});

test('each node has a patient and an impatient register client, even after their processes are replaced', () => {
  const plan = planned('register', { nodes: '3', concurrency: '2n' });
  const processes = Array.from({ length: 12 }, (_, process) => process);
  expect(processes.filter((process) => isImpatient(process, plan))).toEqual([3, 4, 5, 9, 10, 11]);
  expect(isImpatient(3, { ...plan, workload: 'append' })).toBe(false);
});

test('a custom fault is planned under the stored kind, and reaches the system', () => {
  const fault = {
    inject: async () => null,
    heal: async () => null,
    probe: async () => ({ isInForce: true, evidence: '' }),
  };
  const tested = testedDefinition({
    ...database,
    definition: { ...database.definition, customFaults: { hide: fault } },
  });
  const plan = prepareRun('register', { seed: '7', nemesis: 'hide' }, tested);
  expect(plan.schedule.steps[0]?.plan).toMatchObject({ fault: { kind: 'own', name: 'hide', nodes: ['n1'] } });
  expect(tested.open(plan).system.customFaults?.['hide']).toBe(fault);
});

test.each([
  [true, 'register', undefined, 0.1],
  [true, 'register', '0', 0],
  [true, 'single-lock', undefined, 0],
  [false, 'register', undefined, 0],
])(
  'with deduplicates %s, the workload %s and --resend %s, the share of resends is %d',
  (deduplicates, name, resend, share) => {
    const workloads = { [name]: () => ({ perform: async () => null }) };
    const loaded = { ...database, definition: { ...database.definition, deduplicates, workloads } };
    const asked = { seed: '7', nemesis: 'none', ...(resend !== undefined && { resend }) };
    expect(prepareDefinedRun(name, asked, loaded).resendFraction).toBe(share);
  },
);

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { type SystemDefinition } from '#definitions';
import { UsageError } from '#foundation';
import type { TestedSystem } from '#harness/plan';
import { environmentNamed, faultsOfPlan, planTests } from '#harness/runner';
import { loadSystem } from '#systems';
import { testedDefinition } from '../definitions/tested-definition.ts';
import { callBallotproof } from './testing/call-ballotproof.ts';

// Derives each cell of the tables in docs/reference/platforms.md and docs/paxos/features.md. Nothing is started.

/** `nodes`: the keys of a definition that say how its nodes run; null: the built-in node. */
type Setup = Readonly<{ environment: string; nodes: Partial<SystemDefinition> | null }>;

const programs: Partial<SystemDefinition> = {
  process: ({ data }, { release }) => `store ${data} ${release}`,
  nodes: 3,
};

/** The columns of each page. */
const tables: Readonly<Record<string, Readonly<Record<string, readonly Setup[]>>>> = {
  'docs/reference/platforms.md': {
    '`docker`': [
      { environment: 'docker', nodes: { image: 'store', command: (_at, { release }) => `store ${release}`, nodes: 3 } },
    ],
    '`process`': [{ environment: 'process', nodes: programs }],
    '`sim`': [{ environment: 'sim', nodes: programs }],
    'Compose or running containers in `docker`': [
      { environment: 'docker', nodes: { compose: 'compose.yaml' } },
      { environment: 'docker', nodes: { containers: 'app=store', prepare: async () => null } },
    ],
  },
  'docs/paxos/features.md': {
    '`docker`': [{ environment: 'docker', nodes: null }],
    '`process`': [{ environment: 'process', nodes: null }],
    '`sim`': [{ environment: 'sim', nodes: null }],
  },
};

const nothing = async (): Promise<null> => null;
const client = () => ({ perform: nothing });

/** The optional keys of a definition that a feature may need. */
const keys: Partial<SystemDefinition> = {
  leader: async () => true,
  quorums: '3/2/2',
  changeQuorums: 'rolling-restart',
  data: ['/data'],
  deduplicates: true,
  workloads: { register: client, set: client, bank: client },
  actions: { compact: nothing },
  members: { remove: nothing },
  upgrade: { release: 'new' },
  customFaults: {
    'my-fault': {
      needsContainers: false,
      inject: nothing,
      heal: nothing,
      probe: async () => ({ isInForce: true, evidence: '' }),
    },
  },
};

const directory = mkdtempSync(join(tmpdir(), 'ballotproof-features-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

describe.each(Object.entries(tables))('%s', (page, columns) => {
  const [head = [], , ...rows] =
    readFileSync(join(import.meta.dirname, '..', page), 'utf8')
      .split('\n\n')
      .find((paragraph) => paragraph.startsWith('| feature |'))
      ?.split('\n')
      .map((line) => line.slice(2, -2).split(' | ')) ?? [];
  const features = rows.flatMap(([, examples = '', ...cells]) =>
    Array.from(examples.matchAll(/`([^`]+)`/g), ([, example = '']) => ({ example, cells })),
  );

  test('the table has the known columns, and rows', () => {
    expect(head.slice(2)).toEqual(Object.keys(columns));
    expect(features.length).toBeGreaterThan(5);
  });

  for (const [place, [column, setups]] of Object.entries(columns).entries()) {
    const isSupervised = setups.some(({ environment, nodes }) => environment === 'sim' && nodes !== null);
    test.each(features)(
      `$example works as the column "${column}" says`,
      { tags: isSupervised ? ['simulator'] : [] },
      async ({ example, cells }) => {
        const answers = new Set<string>();
        for (const setup of setups) answers.add(await cellOf(example, setup));
        expect([...answers].join(' or ')).toBe(cells[place]);
      },
    );
  }
});

/** `yes`, `no`, or the keys without which the feature is refused. */
async function cellOf(example: string, setup: Setup): Promise<string> {
  if (await works(example, setup, {})) return 'yes';
  if (!(await works(example, setup, keys))) return 'no';
  const needed: string[] = [];
  for (const key of Object.keys(keys)) {
    const others = Object.fromEntries(Object.entries(keys).filter(([other]) => other !== key));
    if (!(await works(example, setup, others))) needed.push(`\`${key}\``);
  }
  return needed.join(', ');
}

async function works(example: string, setup: Setup, added: Partial<SystemDefinition>): Promise<boolean> {
  const system = await systemOf(setup, added);
  if (example.startsWith('--')) return canPlan(system, setup.environment, example);
  if (example === 'replay' || example === 'shrink') return takesStoredRun(example, system, setup.environment);
  return takesOptions(example, setup);
}

async function systemOf({ nodes }: Setup, added: Partial<SystemDefinition>): Promise<TestedSystem> {
  if (nodes === null) return loadSystem();
  const definition = { ready: nothing, workloads: { register: client }, ...nodes, ...added };
  const names = nodes.nodes === undefined ? ['a', 'b', 'c'] : null; // as Docker would report them
  return testedDefinition({ name: 'store', source: 'store.mjs', definition, nodes: names });
}

async function canPlan(system: TestedSystem, environment: string, example: string): Promise<boolean> {
  const [flag = '', value] = example.split(' ');
  const option = flag.slice(2).replaceAll(/-(.)/g, (_dash, letter: string) => letter.toUpperCase());
  try {
    for (const { plan, profile } of planTests(system, { environment, seed: '1', [option]: value })) {
      // The other environments lack faults only on some machines.
      if (environment === 'sim') await environmentNamed(environment, faultsOfPlan(plan), profile);
    }
    return true;
  } catch (error) {
    if (error instanceof UsageError) return false;
    throw error;
  }
}

/** The stored run has only a plan. So a command that accepts its system stops at the next missing file, or at its options. */
async function takesStoredRun(command: string, system: TestedSystem, environment: string): Promise<boolean> {
  const [planned] = planTests(system, { environment, seed: '1', nemesis: 'none', timeLimit: '100ms' });
  writeFileSync(join(directory, 'plan.json'), JSON.stringify(planned?.plan));
  const isBuiltIn = system.name === 'paxos';
  const { stderr } = await callBallotproof(
    command,
    directory,
    '--store',
    directory,
    ...(isBuiltIn ? [] : ['--tries', '0']),
  );
  return isBuiltIn ? !stderr.includes('is a run of') : stderr.includes('whole number');
}

/** The parser names the first unknown option. `hunt` knows the options of all systems, and reads `--seeds` only if they fit. */
async function takesOptions(command: string, { environment, nodes }: Setup): Promise<boolean> {
  const { stderr } = await callBallotproof(
    command,
    ...(nodes === null ? [] : ['--system', 'store.mjs']),
    ...(environment === 'sim' ? [] : ['--environment', environment]),
    ...(command === 'hunt' ? ['--seeds', '0'] : ['--last']),
  );
  return stderr.includes(command === 'hunt' ? '--seeds' : "unknown option '--last'");
}

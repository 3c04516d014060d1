import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { storedPlan, type TestedSystem } from '#harness/plan';
import { planTests } from '#harness/run';
import { callBallotproof } from './testing/call-ballotproof.ts';
import { canPlan, cellOf, nodeForms, type Setup } from './testing/planned-features.ts';

// Derives each cell of the tables in docs/reference/platforms.md and docs/paxos/features.md. Nothing is started.

/** The columns of each page. */
const tables: Readonly<Record<string, Readonly<Record<string, readonly Setup[]>>>> = {
  'docs/reference/platforms.md': {
    '`docker`': [{ environment: 'docker', nodes: nodeForms.image }],
    '`process`': [{ environment: 'process', nodes: nodeForms.programs }],
    '`sim`': [{ environment: 'sim', nodes: nodeForms.programs }],
    'Compose or running containers in `docker`': [
      { environment: 'docker', nodes: nodeForms.compose },
      { environment: 'docker', nodes: nodeForms.containers },
    ],
  },
  'docs/paxos/features.md': {
    '`docker`': [{ environment: 'docker', nodes: null }],
    '`process`': [{ environment: 'process', nodes: null }],
    '`sim`': [{ environment: 'sim', nodes: null }],
  },
};

const directory = suiteFolder('ballotproof-features-');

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
    test.each(features)(`$example works as the column "${column}" says`, async ({ example, cells }) => {
      const answers = new Set<string>();
      for (const setup of setups) answers.add(await cellOf(setup, (system) => works(example, setup, system)));
      expect([...answers].join(' or ')).toBe(cells[place]);
    });
  }
});

async function works(example: string, setup: Setup, system: TestedSystem): Promise<boolean> {
  if (example.startsWith('--')) return canPlan(system, setup, example);
  if (example === 'replay' || example === 'shrink') return takesStoredRun(example, system, setup.environment);
  return takesOptions(example, setup);
}

/** The stored run has only a plan. So a command that accepts its system stops at the next missing file, or at its options. */
async function takesStoredRun(command: string, system: TestedSystem, environment: string): Promise<boolean> {
  const [planned] = planTests(system, { environment, seed: '1', nemesis: 'none', timeLimit: '100ms' });
  writeFileSync(join(directory, 'plan.json'), JSON.stringify(planned && storedPlan(planned.plan)));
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

import { expect, test } from 'vitest';
import type { RunPlan } from '#harness/plan';
import type { Capability, Role, WindowFault } from '#interfaces';
import { equalNodes } from '#nemesis';
import type { FaultWindow } from '../fault-windows.ts';
import type { RunFacts } from '../run-facts.ts';
import { factsOfAGoodRun, goodWindow } from '../testing/facts-of-a-good-run.ts';
import { together } from '../verdict/evidence.ts';
import { accountOf } from './account.ts';
import { keptPromises, promisesText, untestedOf, untestedPhrase } from './account-words.ts';
import { evidenceOfPromises } from './evidence-of-promises.ts';
import { type PromiseFacts, promisesOfRun } from './promises.ts';

const nodes = ['n1', 'n2', 'n3'];
const simulated: readonly Capability[] = ['simulation', 'supervision', 'persistence', 'data', 'disks', 'power'];
const kill = (...hit: string[]): WindowFault => ({ kind: 'kill', nodes: hit });

type Made = Partial<
  Readonly<{ can: readonly Capability[]; without: string[]; roles: Role[]; overlap: true; facts: Partial<RunFacts> }>
>;

/** Each fault takes effect, and two keys are read after it. */
function promisesUnder(struck: readonly WindowFault[], made: Made = {}): readonly PromiseFacts[] {
  const { can = simulated, without = [], roles = equalNodes(nodes).roles, overlap = false } = made;
  const faults = struck.map((fault, at) => ({ number: at + 1, fault, startNs: at, endNs: overlap ? 99 : at + 1 }));
  const carried = faults.map(({ number }) => ({ window: number, keys: 2 }));
  const facts = factsOfAGoodRun({
    windows: faults.map(({ number }) => goodWindow({ number })),
    keptState: [{ workload: 'register', windows: faults.length, unread: [], carried }],
    ...made.facts,
  });
  const plan = {
    nodes,
    roles,
    schedule: { kind: 'dense' },
    workload: 'register',
    resendFraction: 0,
    offer: { can, without },
  };
  return promisesOfRun({ plan: plan as unknown as RunPlan, facts, faults: faults as FaultWindow[], ops: [] });
}

function told(...runs: readonly (readonly PromiseFacts[])[]): Record<'kept' | 'missing', readonly string[]> {
  const account = accountOf({ wanted: [], evidence: together(runs.map((one) => evidenceOfPromises(one, true))) });
  const ofWrites = (text: string): boolean => text.includes('outlast');
  return {
    kept: keptPromises(account).filter(ofWrites),
    missing: untestedOf(account.missing).map(untestedPhrase).filter(ofWrites),
  };
}

test('kills of single nodes do not show that a cluster saves anything', () => {
  expect(told(promisesUnder([kill('n1'), kill('n2'), kill('n3')]))).toEqual({
    kept: ['that writes outlast a kill (6 keys)'],
    missing: [
      'that writes outlast a kill of all nodes (try --nemesis kill@all)',
      'that writes outlast a power failure of all nodes (try --nemesis power@all)',
    ],
  });
});

test('kills that overlap count as one of all nodes', () => {
  const { kept } = told(promisesUnder([kill('n1'), kill('n2', 'n3')], { overlap: true }));
  expect(kept).toContain('that writes outlast a kill of all nodes (2 keys)');
});

test.for<[string, WindowFault, Partial<RunFacts>]>([
  ['a clean stop', { kind: 'stop', nodes }, {}],
  ['a kill without an effect', kill(...nodes), { windows: [goodWindow({ number: 1, outcome: 'not-effective' })] }],
  ['a kill after which nothing old was read', kill(...nodes), { keptState: [] }],
])('%s puts no write at stake', ([, fault, facts]) => {
  expect(told(promisesUnder([fault], { facts })).kept).toEqual([]);
});

test('a power failure is a kill too, but a kill is no power failure', () => {
  expect(told(promisesUnder([{ kind: 'power', nodes }])).missing).toEqual([]);
  expect(told(promisesUnder([kill(...nodes)])).missing).toEqual([expect.stringContaining('a power failure')]);
});

test('the advice for a power failure works in the environment of the run', () => {
  const missing = (can: Capability[]): unknown => told(promisesUnder([kill(...nodes)], { can })).missing;
  const real: Capability[] = ['persistence', 'data'];
  expect(missing([...real, 'simulation'])).toEqual([expect.stringContaining('(that needs --environment sim)')]);
  expect(missing(real)).toEqual([expect.stringContaining('(that cannot run in this set-up)')]);
});

test('a definition promises nothing about faults that it excludes, or about data that it does not keep', () => {
  expect(told(promisesUnder([kill(...nodes)], { without: ['power'] })).missing).toEqual([]);
  expect(told(promisesUnder([], { can: [] }))).toEqual({ kept: [], missing: [] });
});

test('each role with data has its own promise', () => {
  const roles = [
    { name: 'api', nodes: ['n1'], servesClients: true, isDataless: true },
    { name: 'db', nodes: ['n2'], servesClients: false },
    { name: 'queue', nodes: ['n3'], servesClients: false },
  ];
  expect(told(promisesUnder([kill('n1'), kill('n2')], { roles, without: ['power'] }))).toEqual({
    kept: ['that writes outlast a kill of db (2 keys)'],
    missing: ['that writes outlast a kill of queue (try --nemesis kill@queue)'],
  });
});

test('runs add up, and one that has failed shows nothing', () => {
  const [one, all] = [promisesUnder([kill('n1')]), promisesUnder([kill(...nodes)])];
  expect(told(one, all).kept).toEqual([
    'that writes outlast a kill (4 keys)',
    'that writes outlast a kill of all nodes (2 keys)',
  ]);
  const text = (hasPassed: boolean): string =>
    promisesText(accountOf({ wanted: [], evidence: evidenceOfPromises(all, hasPassed) }));
  expect([text(true), text(false)]).toEqual([
    expect.stringMatching(/^\d of \d promises were/),
    'no violation was found',
  ]);
});

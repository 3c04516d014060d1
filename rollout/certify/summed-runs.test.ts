import { expect, test } from 'vitest';
import {
  accountOf,
  type Evidence,
  keptPromises,
  limit,
  limitPhrases,
  noEvidence,
  rowOf,
  untestedOf,
} from '#harness/judge';
import type { RunResults } from '#harness/report';
import { type RunAccount, runAccountOf, summedRuns } from './summed-runs.ts';

const [kill, power] = ['promise:outlasting a kill', 'promise:outlasting a power failure'];
const offer = {
  can: ['persistence', 'data', 'simulation'],
  faults: [],
  without: [],
  workloads: [],
  settings: [],
  limits: [],
} as const;

/** A valid run on real nodes, which has had only these faults. */
function run(had: readonly string[], more: Partial<RunAccount> = {}, limits: readonly string[] = []): RunAccount {
  const others = ['kill', 'pause', 'disk'].filter((name) => !had.includes(name));
  const wanted = others.map((name) => ({ subject: `fault:${name}`, isRequired: false, why: 'name them in --nemesis' }));
  return {
    verdict: 'valid',
    account: accountOf({ wanted: [...wanted, ...limits.map((words) => limit(words))] }),
    proved: had.map((name) => `fault:${name}`),
    promises: [
      { subject: kill, ...(had.includes('kill') ? { stake: { count: 3, unit: 'key' } } : { why: 'try --nemesis' }) },
      { subject: power, why: 'that needs --environment sim', isBarred: true },
    ],
    offer,
    ...more,
  };
}

function summed(runs: readonly RunAccount[], ofHunts: readonly Evidence[] = []) {
  const { promised, others, evidence } = summedRuns(runs, ofHunts, 'try "hunt"');
  const account = accountOf({ wanted: [...promised, ...others], evidence });
  return { kept: keptPromises(account), untested: limitPhrases(untestedOf(account.missing)), evidence };
}

test('stakes add up, and what no run had gets advice that fits a certificate', () => {
  expect(summed([run(['kill']), run([]), run(['kill'])])).toMatchObject({
    kept: ['outlasting a kill (6 keys)'],
    untested: [
      'outlasting a power failure, disk (that needs --environment sim)',
      'pause (no passing test had that; try "hunt")',
    ],
  });
});

test('a run that has not passed shows neither its promises nor its faults', () => {
  const { kept, untested } = summed([run(['pause']), run(['kill'], { verdict: 'unknown' })]);
  expect(kept).toEqual([]);
  expect(untested).toContain('outlasting a kill (no passing test put that at stake; try "hunt")');
  expect(untested).toContain('kill (no passing test had that; try "hunt")');
});

test('a fault that the definition names comes before the others, unless it took effect', () => {
  const named = { offer: { ...offer, faults: ['tidy', 'pause'] } };
  expect(summed([run(['pause'], named)]).untested.slice(2)).toEqual([
    'tidy (the definition names that, but no passing test had it; try "hunt")',
    'kill (no passing test had that; try "hunt")',
  ]);
});

test('a hunt shows promises and faults, but meets no other demand and is no further trial', () => {
  const shown = { [power]: 1, 'fault:disk': 1, 'part:a new leader': 1 };
  const stakes = { [power]: { count: 2, unit: 'key' } };
  const hunt = { ...noEvidence, runs: { ...noEvidence.runs, passed: 3 }, shown, stakes };
  const { kept, untested, evidence } = summed([run(['kill', 'pause'])], [hunt]);
  expect([kept.at(-1), untested]).toEqual(['outlasting a power failure (2 keys)', []]);
  expect([evidence.runs.passed, evidence.shown['part:a new leader']]).toEqual([0, undefined]);
});

/** The results of a run that was asked for two faults. */
function asked(shown: readonly string[], otherFindings: readonly object[] = []): RunAccount {
  const wanted = ['fault:pause@leader', 'fault:partition:bridge'].map((subject) => ({
    subject,
    isRequired: true,
    why: '',
  }));
  const account = accountOf({
    wanted,
    evidence: { ...noEvidence, shown: Object.fromEntries(shown.map((one) => [one, 1])) },
  });
  const unmet = account.missing.map(({ subject }) => ({ row: rowOf('unmetDemand'), verdict: 'unknown', subject }));
  const findings = [...unmet, ...otherFindings];
  const results = {
    verdict: findings.length > 0 ? 'unknown' : 'valid',
    findings,
    account,
    proved: [],
    facts: { promises: [] },
    plan: {},
  };
  return runAccountOf(results as unknown as RunResults);
}

test('a run counts although one of its faults has missed, which is named unless another run had it', () => {
  const partial = asked(['fault:pause@leader']);
  expect(summed([partial]).untested).toEqual(['partition:bridge (a test had that, but it took no effect)']);
  expect(summed([partial, asked(['fault:partition:bridge'])]).untested).toEqual([]);
  const spoiled = { row: rowOf('spoiledRun'), verdict: 'unknown' };
  const verdicts = [partial, asked([]), asked(['fault:pause@leader'], [spoiled])].map(({ verdict }) => verdict);
  expect(verdicts).toEqual(['valid', 'unknown', 'unknown']);
});

test('a limit of the runs stays only if each valid run has it', () => {
  const { untested } = summed([run([], {}, ['folders', 'ties']), run([], {}, ['folders'])]);
  expect([untested.includes('folders'), untested.includes('ties')]).toEqual([true, false]);
});

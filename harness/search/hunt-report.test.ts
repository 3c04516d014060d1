import { expect, test } from 'vitest';
import { violationOfKind } from '../failure/testing/violation-of-kind.ts';
import { HuntRecord } from './hunt-record.ts';
import type { HuntedPlan } from './hunt-report.ts';
import { huntedSystemText } from './hunt-text.ts';
import { nothingTried } from './tried.ts';

const offered = { faults: ['partition', 'kill', 'disk'], workloads: ['register', 'set'] };

/** The report of a hunt with these runs. `kinds`: its further faults. */
function reportOfRuns(
  runs: readonly (Partial<HuntedPlan> & Readonly<{ faults: readonly string[] }>)[],
  { hasAllRuns = true, reached = [], kinds = [], named = [] }: Circumstances = {},
): string {
  const offer = { combinations: offered, kinds: [...offered.faults, ...kinds], named, isSimulated: false };
  const record = new HuntRecord('store', offer);
  for (const { faults, ...run } of runs) {
    const one = { faults: faults.map((name) => ({ name })), workload: 'register', set: [], intervalMs: 1000, seed: 1 };
    const ended = { verdict: 'valid', sentence: '', fingerprint: null, directory: null, tookMs: 1 } as const;
    record.add({ number: 1, freshCount: 1, one, ...ended, ...run });
  }
  const counts = { valid: 0, unknown: 0, invalid: 0 };
  for (const { verdict = 'valid' } of runs) counts[verdict] += 1;
  const hunted = {
    verdict: counts.invalid > 0 ? 'invalid' : 'valid',
    counts,
    failure: null,
    reached: new Set(reached),
  } as const;
  const ending = { store: 'store', firstSeed: 1, durationMs: 1, isInterrupted: false };
  return huntedSystemText(record.report(hunted, { ...ending, runsMax: hasAllRuns ? runs.length : null }));
}

type Circumstances = Partial<
  Readonly<{ hasAllRuns: boolean } & Record<'reached' | 'kinds' | 'named', readonly string[]>>
>;

function reportOf(
  faults: readonly string[],
  hasAllRuns: boolean,
  reached: readonly string[] = [],
  tried = nothingTried,
): string {
  return reportOfRuns([{ faults, tried }], { hasAllRuns, reached });
}

test('a hunt whose time ends before it has tried each kind of fault is unknown', () => {
  expect(reportOf(['kill', 'disk'], false)).toMatch(/^UNKNOWN: .* before it tried partition; /);
  expect(reportOf(['kill', 'disk', 'partition'], false)).toMatch(/^VALID: /);
});

test('a hunt of a given number of seeds is valid, and says what it never tried', () => {
  expect(reportOf(['kill'], true)).toMatch(
    /^VALID: [^]*Faults never tried: partition, disk\.\nWorkloads never tried: set\./,
  );
});

test('a hunt lists the assertions that no run made true', () => {
  expect(reportOf(['kill'], true, ['goal: a log is cut', 'goal: a vote', 'met: a vote'])).toMatch(
    /^1 of 2 assertions came true\.\n {2}Never true: a log is cut\n/m,
  );
});

test('a fault that a dense run was allowed but did not inject counts as untried', () => {
  const run = { faults: ['partition', 'kill', 'disk'], injected: ['partition', 'disk'] };
  expect(reportOfRuns([run])).toContain('Faults never tried: kill.');
});

test('a hunt that waited for a new leader and never saw one is unknown', () => {
  const withChanges = (count: number): string =>
    reportOf(['kill'], true, [], { ...nothingTried, events: { 'leader-change': count } });
  expect(withChanges(0)).toMatch(
    /^UNKNOWN: .* the leader never changed; [^]*a node became the leader\. That never happened/,
  );
  expect(withChanges(3)).toMatch(/^VALID: [^]*after a node became the leader \(3\)/);
});

test('a check that saw nothing makes a hunt unknown, unless another run has seen it at work', () => {
  const blind = { faults: ['kill'], missingProofs: [{ subject: 'check:terms', why: 'no node answered' }] };
  expect(reportOfRuns([blind])).toMatch(/^UNKNOWN: .* the check "terms" at work: no node answered/);
  expect(reportOfRuns([{ faults: ['kill'], proved: ['check:terms'] }, blind])).toMatch(/^VALID: /);
});

test('an action has to succeed in some run', () => {
  const kinds = ['compact'];
  const missingProofs = [{ subject: 'fault:compact', why: 'status 403' }];
  const refused = { faults: kinds, injected: kinds, missingProofs };
  expect(reportOfRuns([refused], { kinds })).toMatch(/^UNKNOWN: .* "compact" at work: status 403/);
  expect(reportOfRuns([{ faults: ['kill'] }], { kinds })).toMatch(
    /^UNKNOWN: .* before it tried compact; raise --seeds/,
  );
  expect(reportOfRuns([refused, { ...refused, missingProofs: [], proved: ['fault:compact'] }], { kinds })).toMatch(
    /^VALID: /,
  );
});

test('a fault without effect is listed, and makes the hunt unknown if somebody has asked for it', () => {
  const idle = { faults: ['disk'], injected: ['disk'] };
  expect(reportOfRuns([idle])).toMatch(/^VALID: [^]*never had an effect: disk\./);
  expect(reportOfRuns([idle], { named: ['disk'] })).toMatch(/^UNKNOWN: .* disk never took effect/);
});

test('a fault that took effect only in unknown runs makes the hunt unknown', () => {
  const withFault = (name: string) => ({ faults: [name], injected: [name], proved: [`fault:${name}`] });
  const runs = [withFault('kill'), { ...withFault('disk'), verdict: 'unknown' as const }];
  expect(reportOfRuns(runs)).toMatch(/^UNKNOWN: .* "disk" .* ended unknown/);
  expect(reportOfRuns([...runs, withFault('disk')])).toMatch(/^VALID: /);
});

test('a known finding hides neither a blind check nor that most runs end unknown', () => {
  const faults = ['kill'];
  const violations = [{ ...violationOfKind('abort', 'report'), standing: { is: 'known' } }];
  const known = { faults, verdict: 'invalid', violations } as const;
  const hung = { faults, verdict: 'unknown' } as const;
  const blind = { faults, missingProofs: [{ subject: 'check:terms', why: 'no node answered' }] };
  expect(reportOfRuns([known, hung])).toMatch(/^INVALID: /);
  expect(reportOfRuns([known, hung, hung])).toMatch(/^UNKNOWN: .* 2 of 3 runs ended unknown/);
  expect(reportOfRuns([known, blind])).toMatch(/^UNKNOWN: .* the check "terms"/);
});

test('the report says whether races were tested, if the program has busy threads', () => {
  const busy = { faults: [], hasBusyThreads: true };
  expect(reportOfRuns([{ faults: [] }])).not.toContain('Races');
  expect(reportOfRuns([busy])).toContain('Races were not tested');
  expect(reportOfRuns([busy, { ...busy, hasHolds: true }])).toContain('Races: 1 of 2 runs held threads.');
});

import { expect, test } from 'vitest';
import { huntedSystem, huntedSystemText } from './hunt-report.ts';
import { nothingTried } from './tried.ts';
import { untried } from './untried.ts';

const offered = { faults: ['partition', 'kill', 'disk:full', 'disk:slow'], workloads: ['register', 'set'] };

/** The report of a hunt with one valid run. */
function reportOf(
  faults: readonly string[],
  hasAllRuns: boolean,
  reached: readonly string[] = [],
  tried = nothingTried,
): string {
  const counts = { valid: 1, unknown: 0, invalid: 0 };
  const hunted = { verdict: 'valid', counts, failure: null, reached: new Set(reached) } as const;
  const place = {
    failures: [],
    unknown: [],
    repeats: null,
    store: 'store',
    firstSeed: 1,
    durationMs: 1,
    isInterrupted: false,
  };
  const left = untried(offered, [{ faults, workload: 'register' }]);
  return huntedSystemText(huntedSystem(hunted, { ...place, tried, lastNewsRun: 1, untried: left, hasAllRuns }));
}

test('a hunt whose time ends before it has tried each kind of fault is unknown', () => {
  expect(reportOf(['kill@leader', 'disk:slow'], false)).toMatch(/^UNKNOWN: .* before it tried partition; /);
  expect(reportOf(['kill@leader', 'disk:slow', 'partition:ring'], false)).toMatch(/^VALID: /);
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
  const run = { faults: ['partition', 'kill', 'disk'], injected: ['partition', 'disk'], workload: 'register' };
  expect(untried(offered, [run]).faults).toEqual(['kill']);
});

test('a hunt that waited for a new leader and never saw one is unknown', () => {
  const withChanges = (count: number): string =>
    reportOf(['kill'], true, [], { ...nothingTried, events: { 'leader-change': count } });
  expect(withChanges(0)).toMatch(/^UNKNOWN: .* the leader never changed; [^]*no node ever became the leader/);
  expect(withChanges(3)).toMatch(/^VALID: [^]*after a node became the leader \(3\)/);
});

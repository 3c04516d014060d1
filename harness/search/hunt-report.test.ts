import { expect, test } from 'vitest';
import { huntedSystem, huntedSystemText } from './hunt-report.ts';
import { nothingTried } from './tried.ts';
import { untried } from './untried.ts';

const offered = { faults: ['partition', 'kill', 'disk:full', 'disk:slow'], workloads: ['register', 'set'] };

/** The report of a hunt with one valid run. */
function reportOf(faults: readonly string[], hasAllRuns: boolean, reached: readonly string[] = []): string {
  const counts = { valid: 1, unknown: 0, invalid: 0 };
  const hunted = { verdict: 'valid', counts, failure: null, reached: new Set(reached) } as const;
  const place = { unknown: [], repeats: null, store: 'store', firstSeed: 1, durationMs: 1, isInterrupted: false };
  const left = untried(offered, [{ faults, workload: 'register' }]);
  return huntedSystemText(
    huntedSystem(hunted, { ...place, tried: nothingTried, lastNewsRun: 1, untried: left, hasAllRuns }),
  );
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

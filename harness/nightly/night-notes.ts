import type { NightRecord } from './night.ts';
import type { SuiteTest } from './suite.ts';

/** Notes on inconclusive tests: those that were flaky, stayed `unknown`, or did not run for lack of time. Pure. */
export function nightNotes(tests: readonly SuiteTest[], records: readonly NightRecord[]): readonly string[] {
  return tests.flatMap(({ command }) => {
    const own = records.filter((record) => record.kind !== 'control' && record.command === command);
    if (own.length === 0) return [`not run, for lack of time: ${command}`];
    const unknown = own.filter(({ verdict }) => verdict === 'unknown');
    const [first] = unknown;
    if (first === undefined) return [];
    const word = unknown.length < own.length ? 'flaky' : 'not proved';
    return [`${word}, unknown ${unknown.length} of ${own.length} times: ${command}: ${first.sentence}`];
  });
}

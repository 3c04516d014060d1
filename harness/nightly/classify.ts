import { counted } from '#foundation';
import type { KnownBug } from '#interfaces';
import { isExpired } from '../failure/known-bug.ts';
import { hasTrigger } from '../failure/known-findings.ts';
import { partSubject } from '../verdict/subjects.ts';
import { doubtText, untestedText } from '../verdict/verdict-text.ts';
import {
  findingRecords,
  isDetected,
  type NightlyFailure,
  type NightRecord,
  type NightSummary,
  type TestLimit,
  type WideEntry,
} from './night.ts';
import { findingReason } from './night-words.ts';
import type { Suite } from './suite.ts';
import { type TestOfNight, testsOfNight } from './tests-of-night.ts';

/** `earlier`: the summaries of earlier nights, newest first. `shrunk`: by fingerprint, the command that repeats the smallest scenario. */
export type NightResults = Readonly<{
  suite: Pick<Suite, 'known' | 'controls' | 'tests'>;
  records: readonly NightRecord[];
  earlier: readonly Pick<NightSummary, 'findings'>[];
  shrunk: ReadonlyMap<string, string>;
  /** The lines that explain the run of a record; empty: it has none (default: none has). */
  explanationOf?: (record: NightRecord) => readonly string[];
  /** The number of the records from before an interruption (default: 0). */
  resumedAt?: number;
  startedAt: string;
  tookMs: number;
}>;

/** Groups the findings of a night, and decides whether it needs attention. Pure. */
export function summarizeNight(results: NightResults): NightSummary {
  const { suite, records, earlier, shrunk, explanationOf = () => [], startedAt, tookMs, resumedAt = 0 } = results;
  const violations = records
    .filter(({ kind, verdict, standing }) => kind !== 'control' && (verdict === 'invalid' || standing !== undefined))
    .flatMap(findingRecords);
  const groups = Map.groupBy(violations, ({ fingerprint }) => fingerprint ?? '');
  const [last] = earlier;
  const findings = Array.from(groups, ([fingerprint, group]): NightlyFailure | null => {
    const [first, ...more] = group.toSorted((one, other) => urgency(other) - urgency(one));
    if (first === undefined) return null;
    // Experiments may have shown that it is another bug than the listed one.
    const isRefuted = first.standing === 'new' && first.evidence !== undefined;
    // A definition speaks only for the tests of its own file.
    const entry = group.every((one) => one.entry !== undefined) ? first.entry : undefined;
    const listed = [...unexpired(suite.known, startedAt), ...(entry ? [entry] : []), ...suite.known].find(
      (known) => !isRefuted && [fingerprint, first.names?.earlier].includes(known.fingerprint),
    );
    const isIn = (night: Pick<NightSummary, 'findings'> | undefined): boolean =>
      night?.findings.some((finding) => [fingerprint, first.names?.earlier].includes(finding.fingerprint)) === true;
    const ofEntry = listed !== undefined && listed !== entry && isExpired(listed, startedAt) ? 'expired' : 'known';
    const bySuite = listed === undefined ? stateOf(isIn(last), earlier.some(isIn)) : ofEntry;
    const state = first.standing === 'undecided' ? 'undecided' : first.standing === 'baseline' ? 'known' : bySuite;
    const explanation = [first, ...more].map(explanationOf).find(({ length }) => length > 0);
    return {
      fingerprint,
      sentence: first.sentence,
      times: more.length + 1,
      state,
      ticket: listed?.ticket ?? null,
      first,
      shrunk: shrunk.get(fingerprint) ?? null,
      ...(explanation !== undefined && { explanation }),
    };
  }).filter((finding) => finding !== null);
  const reasons = [
    ...controlReasons(suite.controls.length, records, unexpired(suite.known, startedAt)),
    ...failureReasons(records),
    ...findingReasons(findings),
  ];
  const passed = records.filter(({ verdict }) => verdict === 'valid').map(({ expects }) => expects);
  const undecided = findings.filter(({ state }) => state === 'undecided').map(findingReason);
  const tests = testsOfNight(suite.tests, records, findings);
  const open = tests.find(({ verdict }) => verdict !== 'valid');
  const isProved = tests.length > 0 && open === undefined && undecided.length === 0;
  const limits = tests.flatMap((test) => limitOf(test) ?? []);
  const warnings = wideEntries(suite.known, violations);
  const limit =
    open === undefined
      ? untestedText([...tests.flatMap(({ missing }) => missing), ...notResumed(tests, records.slice(resumedAt))])
      : testDoubt(open);
  return {
    version: 1,
    startedAt,
    tookMs,
    verdict: reasons.length > 0 || open?.verdict === 'invalid' ? 'red' : isProved ? 'green' : 'unknown',
    ...(limit !== null && { limit }),
    reasons,
    notes: [...undecided, ...tests.flatMap(notesOf)],
    ...(limits.length > 0 && { limits }),
    ...(warnings.length > 0 && { warnings }),
    findings,
    gone: (last?.findings ?? [])
      .map(({ fingerprint }) => fingerprint)
      .filter(
        (each) =>
          !groups.has(each) && violations.every(({ names }) => names?.earlier !== each) && passed.includes(each),
      ),
    records,
  };
}

/** The entries that still hold in a night that begins at this time. */
export function unexpired(known: readonly KnownBug[], startedAt: string): readonly KnownBug[] {
  return known.filter((entry) => !isExpired(entry, startedAt));
}

function stateOf(wasInLast: boolean, wasInAny: boolean): NightlyFailure['state'] {
  if (wasInLast) return 'again';
  return wasInAny ? 'back' : 'new';
}

/** A night whose checks do not notice broken nodes proves nothing. */
function controlReasons(
  wanted: number,
  records: readonly NightRecord[],
  known: readonly KnownBug[],
): readonly string[] {
  const controls = records.filter(({ kind }) => kind === 'control');
  const missed = controls.filter((control) => !isDetected(control, known));
  return [
    ...missed.map(({ command, verdict, fingerprint }) =>
      fingerprint === null
        ? `a canary was ${verdict} and should have been invalid: ${command}`
        : `a canary failed only with an old bug (${fingerprint}), so it does not show that a new one is noticed: ${command}`,
    ),
    ...(controls.length < wanted ? [`${wanted - controls.length} of ${wanted} canaries had no time to run`] : []),
  ];
}

function failureReasons(records: readonly NightRecord[]): readonly string[] {
  const failed = records.filter(({ kind, verdict }) => kind !== 'control' && verdict === 'failed');
  return failed.map(({ command, sentence }) => `${command} failed: ${sentence}`);
}

function findingReasons(findings: readonly NightlyFailure[]): readonly string[] {
  return findings.filter(({ state }) => state !== 'known' && state !== 'undecided').map(findingReason);
}

/** Of the records with one fingerprint, the one that needs most attention stands for all. */
function urgency({ standing = 'known' }: NightRecord): number {
  return ['baseline', 'known', 'undecided', 'new'].indexOf(standing);
}

/** The entries without a trigger that have covered a finding with another fingerprint, as those of earlier releases do. */
function wideEntries(known: readonly KnownBug[], violations: readonly NightRecord[]): readonly WideEntry[] {
  return known.flatMap(({ fingerprint }) => {
    const covered = violations.flatMap(({ fingerprint: listed, names, sentence }) => {
      if (names === undefined || hasTrigger(fingerprint) || names.own === fingerprint) return [];
      return [listed, names.earlier].includes(fingerprint) ? { fingerprint: names.own, sentence } : [];
    });
    const once = covered.filter(
      (one, at) => covered.findIndex((other) => other.fingerprint === one.fingerprint) === at,
    );
    return once.length === 0 ? [] : { fingerprint, covered: once };
  });
}

/** The system may have been rebuilt during an interruption. `later`: the records since then. */
function notResumed(tests: readonly TestOfNight[], later: readonly NightRecord[]): TestOfNight['missing'] {
  const { length } = tests.filter(({ command }) => later.every((record) => record.command !== command));
  const why = `${counted(length, 'test')} ran only before the nightly run was interrupted`;
  return length === 0
    ? []
    : [{ subject: partSubject('the present build'), isRequired: false, why, shown: 0, excuses: [] }];
}

/** Why a test is `unknown`; null: it is not. */
function testDoubt(test: TestOfNight): string | null {
  return test.records.length === 0 ? 'a test had no time to run' : doubtText(test, test.evidence);
}

/** Null: the test has run, and each of its runs has reached a verdict, or it has a finding. */
function limitOf(test: TestOfNight): TestLimit | null {
  const { command, records, verdict, reason } = test;
  if (records.length === 0) return { command, kind: 'not-run', why: null };
  if (verdict === 'invalid' || reason.kind === 'undecided') return null;
  if (verdict === 'unknown') return { command, kind: 'not-proved', why: testDoubt(test) };
  const [first] = unknownRecords(test);
  return first === undefined ? null : { command, kind: 'flaky', why: first.doubt ?? first.sentence };
}

/** Notes on a test that did not run, has shown too little, has left something untested, or was flaky. */
function notesOf(test: TestOfNight): readonly string[] {
  const { command, records, verdict, missing } = test;
  const { kind, why } = limitOf(test) ?? {};
  if (kind === 'not-run') return [`not run, for lack of time: ${command}`];
  if (kind === 'not-proved') return [`not proved: ${command}: ${why}`];
  const untested = verdict === 'valid' ? untestedText(missing) : null;
  const flaky = `flaky, unknown ${unknownRecords(test).length} of ${records.length} times: ${command}: ${why}`;
  return [...(untested === null ? [] : [`${command}: ${untested}`]), ...(kind === 'flaky' ? [flaky] : [])];
}

function unknownRecords({ records }: TestOfNight): readonly NightRecord[] {
  return records.filter(({ verdict, kind }) => verdict === 'unknown' && kind === 'test');
}

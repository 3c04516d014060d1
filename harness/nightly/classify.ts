import type { KnownBug } from '#interfaces';
import { hasTrigger } from '../failure/known-findings.ts';
import { findingRecords, type NightlyFailure, type NightRecord, type NightSummary, type WideEntry } from './night.ts';
import type { Suite, SuiteTest } from './suite.ts';

/** `earlier`: the summaries of earlier nights, newest first. `shrunk`: by fingerprint, the command that repeats the smallest scenario. */
export type NightResults = Readonly<{
  suite: Pick<Suite, 'known' | 'controls' | 'tests'>;
  records: readonly NightRecord[];
  earlier: readonly Pick<NightSummary, 'findings'>[];
  shrunk: ReadonlyMap<string, string>;
  /** The lines that explain the run of a record; empty: it has none (default: none has). */
  explanationOf?: (record: NightRecord) => readonly string[];
  startedAt: string;
  tookMs: number;
}>;

/** Groups the findings of a night, and decides whether it needs attention. Pure. */
export function summarizeNight(results: NightResults): NightSummary {
  const { suite, records, earlier, shrunk, explanationOf = () => [], startedAt, tookMs } = results;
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
    const listed = [...unexpired(suite.known, startedAt), ...suite.known].find(
      (known) => !isRefuted && [fingerprint, first.names?.earlier].includes(known.fingerprint),
    );
    const isIn = (night: Pick<NightSummary, 'findings'> | undefined): boolean =>
      night?.findings.some((finding) => [fingerprint, first.names?.earlier].includes(finding.fingerprint)) === true;
    const bySuite = listed === undefined ? stateOf(isIn(last), earlier.some(isIn)) : stateOfKnown(listed, startedAt);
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
    ...controlReasons(suite.controls.length, records),
    ...failureReasons(records),
    ...findingReasons(findings),
  ];
  const passed = records.filter(({ verdict }) => verdict === 'valid').map(({ expects }) => expects);
  const undecided = findings.filter(({ state }) => state === 'undecided').map(findingLine);
  // A night must not turn green only because it had no time for the test that made the last one red.
  const isUntried = (last?.findings ?? []).some(
    ({ state, fingerprint, first }) =>
      ['new', 'again', 'back', 'expired'].includes(state) &&
      unexpired(suite.known, startedAt).every((known) => known.fingerprint !== fingerprint) &&
      suite.tests.some(({ command }) => command === first.command) &&
      records.every(({ command }) => command !== first.command),
  );
  const warnings = wideEntries(suite.known, violations);
  return {
    version: 1,
    startedAt,
    tookMs,
    verdict: reasons.length > 0 ? 'red' : undecided.length > 0 || isUntried ? 'unknown' : quietVerdict(records),
    reasons,
    notes: [...undecided, ...nightNotes(suite.tests, records)],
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
  return known.filter((entry) => stateOfKnown(entry, startedAt) === 'known');
}

/** Each test that has run needs one conclusive run. A regression that fails again is none, because a hunt ends at that failure. */
function quietVerdict(records: readonly NightRecord[]): NightSummary['verdict'] {
  const decided = records.filter(({ kind, verdict }) => kind !== 'control' && verdict !== 'unknown');
  const proved = new Set(
    decided.filter(({ kind, verdict }) => kind === 'test' || verdict === 'valid').map(({ command }) => command),
  );
  return decided.length > 0 && records.every(({ kind, command }) => kind !== 'test' || proved.has(command))
    ? 'green'
    : 'unknown';
}

function stateOf(wasInLast: boolean, wasInAny: boolean): NightlyFailure['state'] {
  if (wasInLast) return 'again';
  return wasInAny ? 'back' : 'new';
}

function stateOfKnown({ until }: KnownBug, startedAt: string): NightlyFailure['state'] {
  return until !== null && until < startedAt.slice(0, until.length) ? 'expired' : 'known';
}

/** A night whose checks do not notice broken nodes proves nothing. */
function controlReasons(wanted: number, records: readonly NightRecord[]): readonly string[] {
  const controls = records.filter(({ kind }) => kind === 'control');
  const missed = controls.filter(({ verdict }) => verdict !== 'invalid');
  return [
    ...missed.map(({ command, verdict }) => `a control was ${verdict} and should have been invalid: ${command}`),
    ...(controls.length < wanted ? [`${wanted - controls.length} of ${wanted} controls had no time to run`] : []),
  ];
}

function failureReasons(records: readonly NightRecord[]): readonly string[] {
  const failed = records.filter(({ kind, verdict }) => kind !== 'control' && verdict === 'failed');
  return failed.map(({ command, sentence }) => `${command} failed: ${sentence}`);
}

function findingReasons(findings: readonly NightlyFailure[]): readonly string[] {
  return findings.filter(({ state }) => state !== 'known' && state !== 'undecided').map(findingLine);
}

function findingLine({ state, sentence, fingerprint, first: { evidence } }: NightlyFailure): string {
  return `${state} (${fingerprint}): ${sentence}${evidence === undefined ? '' : ` (${evidence})`}`;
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

/** Notes on inconclusive tests: those that were flaky, stayed `unknown`, or did not run for lack of time. Pure. */
function nightNotes(tests: readonly SuiteTest[], records: readonly NightRecord[]): readonly string[] {
  return tests.flatMap(({ command }) => {
    const own = records.filter((record) => record.kind !== 'control' && record.command === command);
    if (own.length === 0) return [`not run, for lack of time: ${command}`];
    const unknown = own.filter(({ verdict }) => verdict === 'unknown');
    const [first] = unknown;
    if (first === undefined) return [];
    const word = unknown.length < own.length ? 'flaky' : 'not proved';
    return [`${word}, unknown ${unknown.length} of ${own.length} times: ${command}: ${first.doubt ?? first.sentence}`];
  });
}

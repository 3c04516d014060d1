import { counted, type Reason, type ReasonId } from '#foundation';
import { doubtFields, isExpired, noEvidence, partSubject, verdictOf } from '#harness/judge';
import { doubtHeadline, type Headline, hasTrigger, headlineText, untestedOf, untestedText } from '#harness/search';
import type { KnownBug } from '#interfaces';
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
  /** Why the night itself cannot be green (default: none). */
  doubts?: readonly Reason[];
  /** Whether it had to try the findings of the last night again. A merge leaves that to its shards (default: false). */
  retries?: boolean;
  startedAt: string;
  tookMs: number;
}>;

const colours = { valid: 'green', invalid: 'red', unknown: 'unknown' } as const;

/** Groups the findings of a night, and decides whether it needs attention. Pure. */
export function summarizeNight(results: NightResults): NightSummary {
  const { suite, earlier, shrunk, explanationOf = () => [], startedAt, tookMs, resumedAt = 0 } = results;
  const records = results.records.filter(
    ({ isCutOff, kind, fingerprint }) => isCutOff !== true || (kind !== 'control' && fingerprint !== null),
  );
  const doubts = [...(results.doubts ?? []), ...withId('killed', lostCommands(results.records))];
  // The suite is not to blame if a cancellation or a killed command has taken the time of a canary.
  const isDisturbed = doubts.length > 0 || results.records.some(({ lostTo }) => lostTo !== undefined);
  const late = lateControls(suite.controls.length, records);
  if (isDisturbed && doubts.length === 0) doubts.push(...withId('noTime', late));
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
    ...controlReasons(records, unexpired(suite.known, startedAt)),
    ...(isDisturbed ? [] : late),
    ...failureReasons(records),
    ...findingReasons(findings),
  ];
  const passed = records.filter(({ verdict }) => verdict === 'valid').map(({ expects }) => expects);
  const undecided = findings.filter(({ state }) => state === 'undecided').map(findingReason);
  const tests = testsOfNight(suite.tests, records, findings);
  const open = tests.find(({ verdict }) => verdict !== 'valid');
  const absent = (last?.findings ?? []).filter(
    ({ fingerprint }) => !groups.has(fingerprint) && violations.every(({ names }) => names?.earlier !== fingerprint),
  );
  const tried = doubts.length === 0 ? records.map(({ expects }) => expects) : passed;
  const untried = absent.filter(({ fingerprint }) => !tried.includes(fingerprint));
  if (results.retries === true && doubts.length === 0)
    doubts.push(...withId('noTime', lateRetries(untried, unexpired(suite.known, startedAt))));
  const openId = open?.records.length === 0 ? 'noTime' : (open?.reasonId ?? 'notTested');
  const ofOpen = withId(openId, open === undefined ? [] : [testDoubt(open) ?? open.command]);
  // Each test counts as one run of the night.
  const { verdict, reasonId } = verdictOf({
    wanted: [],
    evidence: {
      ...noEvidence,
      runs: { ...noEvidence.runs, passed: tests.length, failed: Number(open?.verdict === 'invalid') },
    },
    findings: reasons.map(() => ({ standing: 'new' })),
    ...doubtFields([...doubts, ...withId('undecidedFinding', undecided), ...ofOpen]),
  });
  const limits = tests.flatMap((test) => limitOf(test) ?? []);
  const warnings = wideEntries(suite.known, violations);
  const lacking = [...tests.flatMap(({ missing }) => missing), ...notResumed(tests, results.records.slice(resumedAt))];
  const limitParts = open === undefined ? { head: '', untested: untestedOf(lacking) } : testHeadline(open);
  const limit = headlineText(limitParts);
  return {
    version: 1,
    startedAt,
    tookMs,
    verdict: colours[verdict],
    reasonId,
    ...(doubts.length > 0 && doubtFields(doubts)),
    ...(untried.length > 0 && { untried }),
    ...(limit !== '' && { limit, limitParts }),
    reasons,
    notes: [
      ...doubtFields(doubts).doubts,
      ...undecided,
      ...untried.map(untriedNote),
      ...tests.flatMap(notesOf),
      ...lossNotes(results.records),
    ],
    ...(limits.length > 0 && { limits }),
    ...(warnings.length > 0 && { warnings }),
    findings,
    gone: absent.map(({ fingerprint }) => fingerprint).filter((each) => passed.includes(each)),
    records,
  };
}

/** The entries that still hold in a night that begins at this time. */
export function unexpired(known: readonly KnownBug[], startedAt: string): readonly KnownBug[] {
  return known.filter((entry) => !isExpired(entry, startedAt));
}

function withId(id: ReasonId, sentences: readonly string[]): readonly Reason[] {
  return sentences.map((sentence) => ({ id, sentence }));
}

function stateOf(wasInLast: boolean, wasInAny: boolean): NightlyFailure['state'] {
  if (wasInLast) return 'again';
  return wasInAny ? 'back' : 'new';
}

/** A night whose checks do not notice broken nodes proves nothing. */
function controlReasons(records: readonly NightRecord[], known: readonly KnownBug[]): readonly string[] {
  const controls = records.filter(({ kind }) => kind === 'control');
  const missed = controls.filter((control) => !isDetected(control, known));
  return missed.map(({ command, verdict, fingerprint }) =>
    fingerprint === null
      ? `a canary was ${verdict} and should have been invalid: ${command}`
      : `a canary failed only with an old bug (${fingerprint}), so it does not show that a new one is noticed: ${command}`,
  );
}

function lateControls(wanted: number, records: readonly NightRecord[]): readonly string[] {
  const { length } = records.filter(({ kind }) => kind === 'control');
  return length < wanted ? [`${wanted - length} of ${wanted} canaries had no time to run`] : [];
}

/** Nothing shows that these bugs are fixed. */
function lateRetries(untried: readonly NightlyFailure[], known: readonly KnownBug[]): readonly string[] {
  const { length } = untried.filter(
    ({ state, fingerprint, first }) =>
      state !== 'known' && !known.some((entry) => [fingerprint, first.names?.earlier].includes(entry.fingerprint)),
  );
  return length === 0 ? [] : [`the retry of ${counted(length, 'earlier finding')} had no time to run`];
}

/** The commands that were killed, and have not reached their end since. */
function lostCommands(records: readonly NightRecord[]): readonly string[] {
  const telling = records.filter(({ isCutOff, lostTo }) => isCutOff !== true || lostTo !== undefined);
  const latest = new Map(telling.map((record) => [`${record.kind} ${record.expects} ${record.command}`, record]));
  return [...latest.values()].flatMap(({ command, lostTo }) =>
    lostTo === undefined ? [] : `a command was killed by ${lostTo}, and no further try has ended: ${command}`,
  );
}

function lossNotes(records: readonly NightRecord[]): readonly string[] {
  return [
    ...new Set(
      records.flatMap(({ command, lostTo }) => (lostTo === undefined ? [] : `killed by ${lostTo}: ${command}`)),
    ),
  ];
}

function untriedNote({ fingerprint, sentence }: NightlyFailure): string {
  return `not tried again yet (${fingerprint}): ${sentence}`;
}

function failureReasons(records: readonly NightRecord[]): readonly string[] {
  const failed = records.filter(({ kind, verdict }) => kind !== 'control' && verdict === 'failed');
  return failed.map(({ command, sentence, doubt }) => `${command} failed: ${doubt ?? sentence}`);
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
  return headlineText(testHeadline(test)) || null;
}

function testHeadline(test: TestOfNight): Headline {
  return test.records.length === 0 ? { head: 'a test had no time to run' } : doubtHeadline(test, test.evidence);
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

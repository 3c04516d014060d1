import { counted, type Reason, type ReasonId } from '#foundation';
import { accountOf, doubtFields, limit as limitProof, noEvidence, untestedOf, verdictOf } from '#harness/judge';
import { doubtHeadline, type Headline, headlineText, heldPromises, untestedText } from '#harness/search';
import { accountOfNight } from './account-of-night.ts';
import { type Bug, emptyLedger, type Ledger, reportedFingerprint } from './ledger/bug.ts';
import { bugJobs, type JobPlace } from './ledger/bug-jobs.ts';
import { ledgerAfter, withBugsOfShard } from './ledger/ledger-after.ts';
import { isFixAssumed, nightBuilds } from './ledger/tested-build.ts';
import { isSpoiled, type NightlyFailure, type NightRecord, type NightSummary, type TestLimit } from './night.ts';
import {
  type FindingSources,
  findingsOfNight,
  isStillThere,
  mayBeThere,
  unexpired,
  wideEntries,
  withExcuse,
  withFingerprintOfBug,
} from './night-findings.ts';
import { problemsOfNight } from './night-problems.ts';
import { findingReason, openDoubt, openReason } from './night-words.ts';
import type { Suite } from './suite.ts';
import { type TestOfNight, testsOfNight } from './tests-of-night.ts';

export type NightResults = Pick<FindingSources, 'startedAt' | 'shrunkOf' | 'explanationOf'> &
  Readonly<{
    suite: Pick<Suite, 'known' | 'controls' | 'tests'>;
    records: readonly NightRecord[];
    /** The ledger before this night (default: an empty one). */
    ledger?: Ledger;
    /** The ledgers that its shards have after it (default: none). */
    ofShards?: readonly Ledger[];
    /** The files of earlier nights that could not be read, in sentences (default: none). */
    damaged?: readonly string[];
    /** The number of the records from before an interruption (default: 0). */
    resumedAt?: number;
    /** Why the night itself cannot be green (default: none). */
    doubts?: readonly Reason[];
    /** What it could try again. A merge leaves that to its shards (default: nothing). */
    place?: JobPlace;
    tookMs: number;
  }>;

const colours = { valid: 'green', invalid: 'red', unknown: 'unknown' } as const;

/** Adds a night to the ledger, and decides whether it needs attention. Pure. */
export function summarizeNight(results: NightResults): NightSummary {
  const { suite, startedAt, tookMs, resumedAt = 0, damaged = [] } = results;
  const { bugs, passedRuns, records, findings } = bugsOfNight(results);
  const work = results.records.filter(({ kind }) => kind === 'work');
  const problems = problemsOfNight(
    results.records.filter(({ kind }) => kind !== 'work'),
    { ...suite, known: unexpired(suite.known, startedAt) },
    results.doubts ?? [],
  );
  const untried = results.place === undefined ? [] : untriedBugs(bugs, records, results.place);
  const doubts = [
    ...(problems.doubts.length > 0 ? problems.doubts : withId('noTime', lateRetries(untried, results.records))),
    ...withId('shallowClone', assumedFixes(bugs, records)),
  ];
  const reasons = [
    ...problems.reasons,
    ...findings.filter(({ state }) => state !== 'known' && state !== 'undecided').map(findingReason),
    ...bugs.filter(isStillThere).map(openReason),
  ];
  const undecided = findings.filter(({ state }) => state === 'undecided').map(findingReason);
  const tests = testsOfNight(suite.tests, records, findings);
  const open = tests.find(({ verdict }) => verdict !== 'valid');
  const openId = open?.records.length === 0 ? 'noTime' : (open?.reasonId ?? 'notTested');
  const ofOpen = withId(openId, open === undefined ? [] : [testDoubt(open) ?? open.command]);
  const ofBugs = withId('openBug', bugs.filter(mayBeThere).map(openDoubt));
  // Each test counts as one run of the night.
  const { verdict, reasonId } = verdictOf({
    wanted: [],
    evidence: {
      ...noEvidence,
      runs: { ...noEvidence.runs, passed: tests.length, failed: Number(open?.verdict === 'invalid') },
    },
    findings: reasons.map(() => ({ standing: 'new' })),
    ...doubtFields([...doubts, ...withId('undecidedFinding', undecided), ...ofOpen, ...ofBugs]),
  });
  const limits = tests.flatMap((test) => limitOf(test) ?? []);
  const warnings = wideEntries(suite.known, records);
  const account = accountOfNight(tests);
  const lacking = [...account.missing, ...notResumed(tests, results.records.slice(resumedAt))];
  const limitParts = open === undefined ? { head: '', untested: untestedOf(lacking) } : testHeadline(open);
  const limit = headlineText(limitParts);
  return {
    version: 1,
    startedAt,
    tookMs,
    verdict: colours[verdict],
    reasonId,
    ...(doubts.length > 0 && doubtFields(doubts)),
    ...(untried.length > 0 && { untried: untried.map(earlierFinding) }),
    ...(limit !== '' && { limit, limitParts }),
    ...heldPromises(account),
    reasons,
    notes: [
      ...new Set([...doubtFields(doubts).doubts, ...damaged]),
      ...undecided,
      ...untried.map(({ fingerprint, sighting }) => `not tried again yet (${fingerprint}): ${sighting.sentence}`),
      ...tests.flatMap(notesOf),
      ...problems.notes,
    ],
    ...(limits.length > 0 && { limits }),
    ...(warnings.length > 0 && { warnings }),
    ...(damaged.length > 0 && { damaged }),
    findings,
    gone: bugs.filter(({ fixed }) => fixed?.at === startedAt).map(reportedFingerprint),
    bugs,
    passedRuns,
    records,
    ...(work.length > 0 && { work }),
  };
}

/** The ledger after a night, and the records and the findings that count. */
export function bugsOfNight(
  results: Omit<NightResults, 'tookMs'>,
): Ledger & Pick<NightSummary, 'records' | 'findings'> {
  const { suite, startedAt, ledger = emptyLedger, ofShards = [] } = results;
  const counting = results.records.filter(
    ({ isCutOff, kind, fingerprint }) =>
      isCutOff !== true || kind === 'work' || (kind !== 'control' && fingerprint !== null),
  );
  const after = ledgerAfter(ledger, { startedAt, records: counting, known: unexpired(suite.known, startedAt) });
  const { bugs, passedRuns } = ofShards.reduce<Ledger>(withBugsOfShard, after);
  const sources = { ...results, bugs, known: suite.known };
  const records = after.records.flatMap((one) => (one.kind === 'work' ? [] : withFingerprintOfBug(one, sources)));
  const findings = findingsOfNight(records, sources);
  return { bugs: bugs.map((bug) => withExcuse(bug, records, findings, sources)), passedRuns, records, findings };
}

/** The open bugs that no night has tried again since they last showed, although their build has changed. */
function untriedBugs(bugs: readonly Bug[], records: readonly NightRecord[], place: JobPlace): readonly Bug[] {
  return bugJobs(bugs, records, place).flatMap(({ bug, isProof }) => (isProof && !bug.isRetried ? bug : []));
}

/** A branch without a fix would otherwise be green for as long as the bug does not show by chance. */
function assumedFixes(bugs: readonly Bug[], records: readonly NightRecord[]): readonly string[] {
  const builds = nightBuilds(records.filter(({ kind }) => kind !== 'control'));
  const [first, ...others] = bugs.filter((bug) => !bug.isKnown && isFixAssumed(bug, builds));
  if (first === undefined) return [];
  const more = others.length === 0 ? '' : ` and ${counted(others.length, 'other bug')}`;
  return [`the clone is shallow, so Git cannot tell whether this build has the fix of ${first.id}${more}`];
}

/** The open bugs take turns over the nights. That fails only if a night has no time for any of them. */
function lateRetries(untried: readonly Bug[], records: readonly NightRecord[]): readonly string[] {
  const { length } = untried.filter(({ isKnown }) => !isKnown);
  const hasHadTurn = records.some((one) => one.kind === 'regression' && one.expects !== undefined && !isSpoiled(one));
  return length === 0 || hasHadTurn ? [] : [`the retry of ${counted(length, 'earlier finding')} had no time to run`];
}

function earlierFinding(bug: Bug): NightlyFailure {
  const { sighting: first, isKnown } = bug;
  const found = { fingerprint: reportedFingerprint(bug), sentence: first.sentence, times: 1, first };
  return { ...found, state: isKnown ? 'known' : 'again', ticket: first.entry?.ticket ?? null, shrunk: null };
}

function withId(id: ReasonId, sentences: readonly string[]): readonly Reason[] {
  return sentences.map((sentence) => ({ id, sentence }));
}

/** The system may have been rebuilt during an interruption. `later`: the records since then. */
function notResumed(tests: readonly TestOfNight[], later: readonly NightRecord[]): TestOfNight['missing'] {
  const { length } = tests.filter(({ command }) => later.every((record) => record.command !== command));
  const why = `${counted(length, 'test')} ran only before the nightly run was interrupted`;
  return accountOf({ wanted: length === 0 ? [] : [limitProof('the present build', why)] }).missing;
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
  return records.filter((one) => ['unknown', 'failed'].includes(one.verdict) && one.kind === 'test' && !isSpoiled(one));
}

/** The findings of a night, and how the bugs of its ledger stand in it. Pure. */
import { isExpired } from '#harness/judge';
import { hasTrigger } from '#harness/search';
import type { KnownBug } from '#interfaces';
import { type Bug, isOpen, isSeen, isUnsettled } from './ledger/bug.ts';
import { entryOf, symptomOf } from './ledger/same-bug.ts';
import {
  findingsIn,
  hasFinding,
  hasVerdict,
  type NightlyFailure,
  type NightRecord,
  urgency,
  type WideEntry,
  withEachFinding,
} from './night.ts';

/** `known`: all entries of the suite. */
export type FindingSources = Readonly<{
  bugs: readonly Bug[];
  known: readonly KnownBug[];
  startedAt: string;
  /** The command that repeats the smallest scenario of a record; null: there is none (default: none has one). */
  shrunkOf?: (record: NightRecord) => string | null;
  /** The lines that explain the run of a record; empty: it has none (default: none has). */
  explanationOf?: (record: NightRecord) => readonly string[];
}>;

/** The entries that still hold in a night that begins at this time. */
export function unexpired(known: readonly KnownBug[], startedAt: string): readonly KnownBug[] {
  return known.filter((entry) => !isExpired(entry, startedAt));
}

/** Gives all sightings of a bug its fingerprint, so that they make one finding. That must not change whether an entry of `known` covers one. */
export function withFingerprintOfBug(record: NightRecord, { bugs, known }: FindingSources): NightRecord {
  if (!hasFinding(record)) return record;
  return withEachFinding(record, (finding) => {
    const { fingerprint } = bugs.find(({ id }) => id === finding.bug) ?? {};
    const isListed = known.some((entry) => [fingerprint, finding.fingerprint].includes(entry.fingerprint));
    const isOwn = symptomOf(fingerprint ?? '') === symptomOf(finding.fingerprint ?? '');
    return fingerprint && isOwn && (finding.standing ?? 'new') === 'new' && !isListed ? { fingerprint } : {};
  });
}

/** One finding for each fingerprint. */
export function findingsOfNight(records: readonly NightRecord[], sources: FindingSources): readonly NightlyFailure[] {
  const { bugs, known, startedAt, shrunkOf = () => null, explanationOf = () => [] } = sources;
  const violations = findingsIn(records);
  return [...Map.groupBy(violations, ({ fingerprint }) => fingerprint ?? '')].flatMap(([fingerprint, group]) => {
    // A run of the suite says more than one of the bug's test file.
    const [first, ...more] = group.toSorted(
      (one, other) => urgency(other) - urgency(one) || Number(!!one.retests) - Number(!!other.retests),
    );
    if (first === undefined) return [];
    // Experiments may have shown that it is another bug than the listed one.
    const isRefuted = first.standing === 'new' && first.evidence !== undefined;
    // A definition speaks only for the tests of its own file.
    const entry = group.every((one) => one.entry !== undefined) ? first.entry : undefined;
    const listed = [...unexpired(known, startedAt), ...(entry ? [entry] : []), ...known].find(
      (one) => !isRefuted && [fingerprint, ...(first.names?.aliases ?? [])].includes(one.fingerprint),
    );
    const { state: ofBug = 'new' } = bugs.find(({ id }) => id === first.bug) ?? {};
    const ofEntry = listed !== undefined && listed !== entry && isExpired(listed, startedAt) ? 'expired' : 'known';
    const bySuite = listed !== undefined ? ofEntry : ofBug === 'new' || ofBug === 'back' ? ofBug : 'again';
    const explanation = [first, ...more].map(explanationOf).find(({ length }) => length > 0);
    return {
      fingerprint,
      sentence: first.sentence,
      times: more.length + 1,
      state: first.standing === 'undecided' ? 'undecided' : first.standing === 'baseline' ? 'known' : bySuite,
      ticket: listed?.ticket ?? null,
      first,
      shrunk: group.map(shrunkOf).find((command) => command !== null) ?? null,
      ...(explanation !== undefined && { explanation }),
    };
  });
}

/** The bug with `isKnown` and `mayBeKnown` as they are in this night. If it has shown, its findings decide. */
export function withExcuse(
  bug: Bug,
  records: readonly NightRecord[],
  findings: readonly NightlyFailure[],
  { known, startedAt }: FindingSources,
): Bug {
  if (!isOpen(bug) && bug.fixed?.at !== startedAt) return bug;
  const { command, entry, standing } = bug.sighting;
  // A definition tells its entries only through the commands that use it.
  const latest = records.findLast((one) => one.command === command && hasVerdict(one));
  const entries = unexpired(
    [...known, ...(latest === undefined ? (entry ? [entry] : []) : (latest.listed ?? []))],
    startedAt,
  );
  const own = findingsIn(records).filter((one) => one.bug === bug.id);
  const isKnown = isSeen(bug)
    ? findings.every((one) => one.state === 'known' || own.every(({ fingerprint }) => fingerprint !== one.fingerprint))
    : standing === 'baseline' || entryOf(bug, entries) !== undefined;
  const hasRival =
    command.includes('--baseline') || entries.some((one) => symptomOf(one.fingerprint) === symptomOf(bug.fingerprint));
  const { mayBeKnown: _earlier, ...rest } = bug;
  return { ...rest, isKnown, ...(standing === 'undecided' && hasRival && { mayBeKnown: true }) };
}

/** Whether a bug that has not shown keeps the night red. */
export function isStillThere(bug: Bug): boolean {
  return isUnsettled(bug) && !isSeen(bug) && bug.isSameBuild === true && bug.mayBeKnown !== true;
}

/** Whether a bug that has not shown keeps the night unknown: nobody can tell yet that it is fixed, or that it is a known one. */
export function mayBeThere(bug: Bug): boolean {
  return isUnsettled(bug) && !isSeen(bug) && !isStillThere(bug);
}

/** The entries without a trigger that have covered a finding with another fingerprint. */
export function wideEntries(known: readonly KnownBug[], records: readonly NightRecord[]): readonly WideEntry[] {
  const violations = findingsIn(records);
  return known.flatMap(({ fingerprint }) => {
    // The entry of a crash on real nodes also covers it in the simulator, and is still needed.
    if (violations.some(({ names }) => names?.own === fingerprint)) return [];
    const covered = violations.flatMap(({ fingerprint: listed, names, sentence }) => {
      if (names === undefined || hasTrigger(fingerprint) || names.own === fingerprint) return [];
      return [listed, ...names.aliases].includes(fingerprint) ? { fingerprint: names.own, sentence } : [];
    });
    const once = covered.filter(
      (one, at) => covered.findIndex((other) => other.fingerprint === one.fingerprint) === at,
    );
    return once.length === 0 ? [] : { fingerprint, covered: once };
  });
}

/** The ledger is a function of the records of all nights, so it can be made again from their journals. Pure. */
import type { KnownBug } from '#interfaces';
import { findingRecords, hasFinding, type NightRecord, urgency, withEachFinding } from '../night.ts';
import { type Bug, isOpen, isSeen, type Ledger } from './bug.ts';
import { bugAfter, momentOf, passedIn } from './bug-after.ts';
import { bugOf, entryOf, newId, signOf, symptomOf } from './same-bug.ts';

/** `known`: the entries of the suite that hold in this night. */
export type LedgerNight = Readonly<{ startedAt: string; records: readonly NightRecord[]; known: readonly KnownBug[] }>;

const trendNights = 14;

/** The ledger after a night, and the records of that night with the id of the bug in each finding. */
export function ledgerAfter(before: Ledger, night: LedgerNight): Ledger & Pick<LedgerNight, 'records'> {
  const { startedAt, known } = night;
  const { bugs, records } = sorted(before.bugs.map(inNextNight), night);
  const counting = records.filter(({ kind }) => kind !== 'control');
  const passedRuns = new Map(Object.entries(before.passedRuns));
  for (const record of counting.filter(({ kind }) => kind === 'test'))
    passedRuns.set(record.command, (passedRuns.get(record.command) ?? 0) + passedIn(record));
  const entries = [...known, ...counting.flatMap(({ listed = [] }) => listed)];
  const after = (bug: Bug): Bug =>
    bugAfter(bug, {
      startedAt,
      records: counting,
      passedRuns: before.passedRuns,
      retests: counting.filter((record) => retestedBug(bugs, record) === bug),
      isListed: entryOf(bug, entries) !== undefined,
    });
  return { bugs: bugs.map(after), passedRuns: Object.fromEntries(passedRuns), records };
}

/** The merged ledger of a night, with the bugs that one of its shards knows better. That may have a build which has not changed. */
export function withBugsOfShard(ledger: Ledger, shard: Ledger): Ledger {
  return joined(ledger, shard, (own, other) => other.isSameBuild === true && own.isSameBuild !== true && !isSeen(own));
}

/** The ledger with those bugs of another one that it lacks, or has closed before they last showed there. */
export function withBugsOf(ledger: Ledger, other: Ledger): Ledger {
  return joined(ledger, other, ({ fixed }, { last }) => fixed !== undefined && fixed.at < last.at);
}

function joined(ledger: Ledger, other: Ledger, isOutdated: (own: Bug, other: Bug) => boolean): Ledger {
  let { bugs } = ledger;
  for (const bug of other.bugs) {
    const own = bugOf(ledger.bugs, bug);
    if (own === undefined) {
      const id = bugs.some((one) => one.id === bug.id) ? newId(bugs, bug.fingerprint) : bug.id;
      bugs = [...bugs, { ...bug, id }];
    } else if (isOpen(bug) && isOutdated(own, bug))
      bugs = bugs.map((one) => (one === own ? { ...bug, id: own.id, first: own.first } : one));
  }
  return { bugs, passedRuns: { ...other.passedRuns, ...ledger.passedRuns } };
}

function inNextNight(bug: Bug): Bug {
  const trend = [...bug.trend, 0].slice(-trendNights);
  return isOpen(bug) ? { ...bug, state: 'open', trend } : { ...bug, trend, test: null };
}

/** Gives each finding its bug. Explained ones come first, because the others may belong to any of their bugs. */
function sorted(
  earlier: readonly Bug[],
  { records, startedAt, known }: LedgerNight,
): Readonly<{ bugs: readonly Bug[]; records: readonly NightRecord[] }> {
  let bugs = earlier;
  const ids = new Map<string, string>();
  const keyOf = (one: NightRecord): string => JSON.stringify([signOf(one), one.retests, one.standing]);
  const sightings = withoutConsequences(records.filter(hasFinding), earlier).toSorted(
    (one, other) => Number(other.isExplained ?? 0) - Number(one.isExplained ?? 0) || urgency(other) - urgency(one),
  );
  for (const sighting of sightings) {
    if (ids.has(keyOf(sighting))) continue;
    const sign = signOf(sighting);
    const retested = retestedBug(earlier, sighting);
    const isOfTest = retested?.test?.symptom === symptomOf(sign.fingerprint);
    const bug = isOfTest
      ? retested
      : bugOf(
          bugs.filter((one) => mayTake(sighting, one, known)),
          sign,
          known,
        );
    ids.set(keyOf(sighting), bug?.id ?? newId(bugs, sign.fingerprint));
    if (bug === undefined) bugs = [...bugs, newBug(newId(bugs, sign.fingerprint), sighting, startedAt)];
    else if (!isOfTest) bugs = bugs.map((one) => (one === bug ? sighted(bug, sighting) : one));
  }
  const withBug = (record: NightRecord): NightRecord =>
    withEachFinding(record, (finding) => {
      const bug = ids.get(keyOf(finding));
      return bug === undefined ? { bug: ids.get(keyOf(record)) ?? '' } : { bug, ...borrowedTest(earlier, finding) };
    });
  return { bugs, records: records.map((record) => (hasFinding(record) ? withBug(record) : record)) };
}

/** A sighting with an excuse must not pass it on to another bug, which has none. */
function mayTake(sighting: NightRecord, bug: Bug, known: readonly KnownBug[]): boolean {
  const { standing = 'new', fingerprint, command, expects } = sighting;
  if (standing === 'new' || !isOpen(bug) || (bug.sighting.standing ?? 'new') !== 'new') return true;
  if (standing === 'baseline') return command === bug.sighting.command;
  const own = standing === 'known' ? [{ fingerprint: fingerprint ?? '', ticket: '', until: null }] : [];
  const isOfItsSeed = standing === 'known' && expects === bug.fingerprint;
  return isOfItsSeed || entryOf(bug, [...known, ...own, ...(sighting.listed ?? [])]) !== undefined;
}

/** One bug may spoil the data of a run in several ways. So a symptom that has only ever come after another one belongs to the bug of that one. */
function withoutConsequences(records: readonly NightRecord[], bugs: readonly Bug[]): readonly NightRecord[] {
  const isNewData = ({ isWrongData, standing }: NightRecord): boolean => isWrongData === true && standing === 'new';
  const all = records.flatMap((main) =>
    findingRecords(main).map((finding, at) => ({
      finding,
      symptom: symptomOf(signOf(finding).fingerprint),
      isAlone: at === 0 || finding.directory !== main.directory || ![main, finding].every(isNewData),
    })),
  );
  const own = new Set(bugs.map(({ fingerprint }) => symptomOf(fingerprint)));
  for (const { symptom, isAlone } of all) if (isAlone) own.add(symptom);
  return all.filter(({ symptom }) => own.has(symptom)).map(({ finding }) => finding);
}

function retestedBug(bugs: readonly Bug[], { retests }: NightRecord): Bug | undefined {
  return retests === undefined ? undefined : bugs.find(({ test }) => test?.hash === retests);
}

/** A test file that shows another bug is a test of that one too. */
function borrowedTest(bugs: readonly Bug[], finding: NightRecord): Pick<NightRecord, 'test'> {
  const { test } = retestedBug(bugs, finding) ?? {};
  const symptom = symptomOf(signOf(finding).fingerprint);
  if (!test || test.symptom === symptom || finding.test !== undefined) return {};
  const runs = 1 + (finding.shown?.evidence.runs.passed ?? 0);
  return { test: { text: test.text, symptom, hash: `${test.hash} ${symptom}`, failed: 1, runs } };
}

/** `trend` ends with 1 until the sightings are counted. */
function newBug(id: string, sighting: NightRecord, startedAt: string): Bug {
  const first = momentOf(sighting, startedAt);
  const nothing = { isKnown: false, isRetried: false, builds: [], isSameBuild: null, tallies: [], test: null };
  return { id, ...signOf(sighting), state: 'new', first, last: first, sighting, ...nothing, trend: [1] };
}

/** The test file of a bug that has come back did not show it, and its old rate may no longer hold. */
function sighted({ fixed: _fixed, ...bug }: Bug, sighting: NightRecord): Bug {
  const isNamed = bug.isExplained || bug.trend.at(-1) !== 0;
  return {
    ...bug,
    ...(!isNamed && signOf(sighting)),
    ...(!isOpen(bug) && { state: 'back', tallies: [], test: null }),
    trend: [...bug.trend.slice(0, -1), 1],
  };
}

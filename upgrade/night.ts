import type { CommandEvidence } from '#harness/judge';
import type { Bug, NightlyFailure, NightRecord, NightSummary, Shard } from '#harness/nightly';
import type { SystemVersion } from '#interfaces';
import { upgradeCommitSearch } from './commit-search.ts';
import { upgradeFinding } from './finding.ts';

/** The content of a night's `summary.json` with today's fields. One without a ledger stays so, and its records count instead. */
export function upgradeNight(stored: NightSummary): NightSummary {
  const { limit, limitParts, findings, untried, records, bugs } = stored;
  const withRecord = (one: NightlyFailure): NightlyFailure => ({ ...one, first: upgradeRecord(one.first) });
  return {
    ...withDoubtIds(stored),
    ...(limit !== undefined && { limitParts: limitParts ?? { head: limit } }),
    findings: findings.map(withRecord),
    ...(untried && { untried: untried.map(withRecord) }),
    records: records.map(upgradeRecord),
    ...(bugs && { bugs: bugs.map((bug) => withSearch(upgradeBug({ ...bug, sighting: upgradeRecord(bug.sighting) }))) }),
  };
}

/**
 * Until 0.4.0 a bug was fixed for all builds, and a test file had to pass within one night. Nothing tells whether a pod has written the plan of
 * its run, so that is not explained further.
 */
function upgradeBug(stored: Bug): Bug {
  if ('fixes' in (stored as object)) return stored;
  const { first, fixed, tallies, test, sighting, builds } = stored;
  const passes = tallies.reduce((sum, one) => sum + one.passes, 0);
  // The hash of the fix is not known.
  const ofFix = builds.slice(0, 1).map(({ name }) => ({ name, commit: fixed?.commit ?? '' }));
  return {
    ...stored,
    since: first.commit,
    ...(fixed && { fixed: { ...fixed, passes } }),
    fixes: fixed?.commit ? [{ commit: fixed.commit, without: [], by: fixed.by, passes, builds: ofFix }] : [],
    declared: null,
    refuted: [],
    passedOn: null,
    isAffected: false,
    test: test && { ...test, passes: 0, isShrunk: test.failed > 0 },
    explanation: { run: { ...sighting, directory: null }, turns: 0, isDone: true },
    search: null,
    spentMs: {},
  };
}

function withSearch<Stored extends Pick<Bug, 'search'>>(stored: Stored): Stored {
  const { search } = stored;
  return search ? { ...stored, search: { ...search, state: upgradeCommitSearch(search.state) } } : stored;
}

/** A line of `night.jsonl` with today's fields. */
export function upgradeRecord(stored: NightRecord): NightRecord {
  const { moreFindings, shown, work } = stored;
  return {
    ...upgradeFinding(stored),
    ...(moreFindings && { moreFindings: moreFindings.map(upgradeFinding) }),
    ...(work?.job === 'search' && { work: withSearch(work) }),
    ...(shown && { shown: withDoubtIds(shown) }),
  };
}

/**
 * A bug of a ledger that was made again from records. Those from before the ledger may have nothing that shows a change of the build. If such
 * a bug has passed its retry, later builds are not taken for its own.
 */
export function upgradeRebuiltBug(bug: Bug): Bug {
  const unlike = (one: SystemVersion): SystemVersion =>
    (one.commit ?? one.build) === undefined ? { ...one, commit: '', build: '' } : one;
  return bug.isRetried ? { ...bug, builds: bug.builds.map(unlike) } : bug;
}

/** Before `shard.json`, only its tests told the shard of an unfinished night. Null: it has one that this shard does not. */
export function shardOfRecords(
  records: readonly NightRecord[],
  shard: Shard,
  tests: readonly Readonly<{ command: string }>[],
): Shard | null {
  const commands = new Set(tests.map(({ command }) => command));
  return records.every(({ kind, command }) => kind !== 'test' || commands.has(command)) ? shard : null;
}

/** Doubts had only their sentences. */
function withDoubtIds<Stored extends Pick<CommandEvidence, 'doubts' | 'doubtIds'>>(stored: Stored): Stored {
  const { doubts, doubtIds } = stored;
  return doubts === undefined || doubtIds !== undefined
    ? stored
    : { ...stored, doubtIds: doubts.map(() => 'nightStopped') };
}

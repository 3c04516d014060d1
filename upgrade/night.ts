import type { CommandEvidence } from '#harness/judge';
import type { Bug, NightlyFailure, NightRecord, NightSummary, Shard } from '#harness/nightly';
import type { SystemVersion } from '#interfaces';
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
    ...(bugs && { bugs: bugs.map((bug) => ({ ...bug, sighting: upgradeRecord(bug.sighting) })) }),
  };
}

/** A line of `night.jsonl` with today's fields. */
export function upgradeRecord(stored: NightRecord): NightRecord {
  const { moreFindings, shown } = stored;
  return {
    ...upgradeFinding(stored),
    ...(moreFindings && { moreFindings: moreFindings.map(upgradeFinding) }),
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

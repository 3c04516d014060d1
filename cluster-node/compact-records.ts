import { isQuorumCommand } from './protocol/quorum-changes.ts';
import type { JournalRecord, Snapshot } from './protocol/records.ts';
import type { Rules } from './protocol/rules.ts';
import { asValue, noOp } from './protocol/value.ts';
import { KeyValueStore } from './state-machine/key-value-store.ts';

/**
 * Replaces the records of the instances up to `forgotten` by a snapshot. Restoring the result is equivalent to restoring `records`
 * and then forgetting these instances. protocol.md 4.8.
 */
export function compactRecords(
  records: readonly JournalRecord[],
  forgotten: number,
  rules: Rules,
): readonly JournalRecord[] {
  const snapshot = snapshotOf(records, forgotten, rules);
  const { instance } = snapshot;
  const dropped = records.filter((record) => 'instance' in record && record.instance <= instance);
  // A vote is also a promise, so the highest dropped round still has to refuse lower candidates.
  const round = dropped.reduce((highest, record) => Math.max(highest, 'round' in record ? record.round : 0), 0);
  return [
    snapshot,
    ...['start', 'began', 'promise'].flatMap((kind) => records.findLast((record) => record.kind === kind) ?? []),
    ...(round === 0 ? [] : [{ kind: 'promise-instance', instance, round } as const]),
    ...records.filter((record) => 'instance' in record && record.instance > instance),
  ];
}

/** The snapshot ends before the first instance whose value is not on disk. */
function snapshotOf(records: readonly JournalRecord[], forgotten: number, rules: Rules): Snapshot {
  const before = records.find((record) => record.kind === 'snapshot');
  const chosen = new Map(
    records.flatMap((record) => (record.kind === 'chosen' ? [[record.instance, record.value] as const] : [])),
  );
  const store = new KeyValueStore(rules);
  if (before !== undefined) store.restore(before.state);
  const quorumCommands = [...(before?.quorumCommands ?? [])];
  let instance = before?.instance ?? 0;
  while (instance < forgotten) {
    const value = chosen.get(instance + 1);
    if (value === undefined) break;
    instance += 1;
    if (isQuorumCommand(value)) quorumCommands.push([instance, value]);
    else if (value !== noOp) store.apply(asValue(value));
  }
  const voted = new Set(
    records.flatMap((record) => (record.kind === 'vote' && record.instance <= instance ? record.instance : [])),
  );
  return { kind: 'snapshot', instance, state: store.state(), quorumCommands, votes: (before?.votes ?? 0) + voted.size };
}

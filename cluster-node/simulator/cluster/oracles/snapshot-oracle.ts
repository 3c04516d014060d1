import {
  asValue,
  decodeCommand,
  encodeCommand,
  type JournalRecord,
  type KeyValueOperation,
  roundWords,
  type Value,
} from '#cluster-node';
import type { ReplicaWithStore } from '../executed-log.ts';
import { DurableMemory } from './durable-memory.ts';
import { valueText } from './value-text.ts';
import { OracleViolation } from './violation.ts';

/** Returns a replica that has executed these values, from instance 1 on. */
export type Executed = (values: readonly string[]) => ReplicaWithStore;

/**
 * Checks that a snapshot replaces only instances that every node has on disk, that the new journal keeps everything else that messages
 * relied on, and that a node which restarts from it is in the same state as one that has executed these instances. protocol.md 4.8.
 */
export class SnapshotOracle {
  readonly #names: readonly string[];
  readonly #memories: readonly DurableMemory[];
  readonly #executed: Executed | null;
  /** The log, from instance 1 on. */
  readonly #values: string[] = [];

  /** `names` and `memories` are indexed by node. Without `executed`, restarts are not checked. */
  constructor(names: readonly string[], memories: readonly DurableMemory[], executed: Executed | null) {
    this.#names = names;
    this.#memories = memories;
    this.#executed = executed;
  }

  /** Records the value of the next instance. */
  onChosen(value: string): void {
    if (this.#executed !== null) this.#values.push(value);
  }

  /** Checks the `records` that replace the journal of `node`. `instance`: the end of their snapshot. @throws OracleViolation */
  onSnapshot(node: number, instance: number, records: readonly JournalRecord[]): void {
    const lacking = this.#memories.findIndex(({ recordedThrough }) => recordedThrough < instance);
    if (lacking !== -1)
      this.#fail(
        node,
        `takes a snapshot up to instance ${instance}, which ${this.#names[lacking]} does not have on disk`,
      );
    const before = this.#memories[node] ?? new DurableMemory();
    const after = new DurableMemory();
    for (const record of records) after.add(record);
    const lost = this.#lost(before, after, instance);
    if (lost !== null) this.#fail(node, `takes a snapshot up to instance ${instance}, and loses ${lost}`);
  }

  /** Checks the state that `node` has restored from a snapshot of the instances up to `instance`. @throws OracleViolation */
  onRestored(node: number, instance: number, restored: ReplicaWithStore): void {
    if (this.#executed === null) return;
    const values = this.#values.slice(0, instance);
    const difference = differenceOf(restored, this.#executed(values), values);
    if (difference !== null) this.#fail(node, `restarts from a snapshot up to instance ${instance} with ${difference}`);
  }

  #lost(before: DurableMemory, after: DurableMemory, replaced: number): string | null {
    const named = (round: number): string => roundWords(round, this.#names);
    if (after.incarnation !== before.incarnation) return 'the number of its latest start';
    if (after.highestBegun < before.highestBegun) return `that it began ${named(before.highestBegun)}`;
    if (after.promised !== before.promised) return `its promise of ${named(before.promised)}`;
    for (let instance = replaced + 1; instance <= before.highestInstance; instance += 1) {
      if (before.isForgotten(instance)) continue;
      const [vote, kept] = [before, after].map((memory) => memory.votesIn(instance).at(-1));
      if (vote !== undefined && (vote.round !== kept?.round || vote.value !== kept.value))
        return `its vote for ${valueText(vote.value)} in instance ${instance}, in ${named(vote.round)}`;
      if (after.promisedIn(instance) < before.promisedIn(instance))
        return `its promise of ${named(before.promisedIn(instance))}, for instance ${instance}`;
    }
    if (after.highestPromised < before.highestPromised) return `that it took part in ${named(before.highestPromised)}`;
    return after.recordedThrough < before.recordedThrough
      ? `the chosen value of instance ${after.recordedThrough + 1}`
      : null;
  }

  #fail(node: number, words: string): never {
    throw new OracleViolation('snapshot', words, this.#names[node] ?? String(node));
  }
}

/** Asks both the same questions, because `state()` cannot show what a snapshot leaves out. */
function differenceOf(
  restored: ReplicaWithStore,
  executed: ReplicaWithStore,
  values: readonly string[],
): string | null {
  const differs = (question: (node: ReplicaWithStore) => unknown): boolean =>
    JSON.stringify(question(restored)) !== JSON.stringify(question(executed));
  if (differs(({ replica }) => replica.status.applied)) return 'a wrong number of executed instances';
  if (differs(({ replica }) => replica.status.changedQuorums)) return 'wrong quorums';
  const forgotten = values.find((value) => differs(({ store }) => store.outcomeOf(asValue(value))));
  if (forgotten !== undefined) return `a wrong outcome of ${valueText(forgotten)}`;
  const reads = [...new Set(values.flatMap(readsOfKeysIn))];
  const hasWrongData = reads.some((read) => differs(({ store }) => store.readLocally(read)));
  return hasWrongData || differs(({ store }) => store.state()) ? 'wrong data' : null;
}

function readsOfKeysIn(value: string): readonly Value[] {
  const operation = decodeCommand(asValue(value))?.operation;
  if (operation === undefined) return [];
  const reads: readonly KeyValueOperation[] =
    operation.f === 'txn'
      ? operation.micros.map(([, key]) => ({ f: 'txn', micros: [['r', key, null]] }))
      : [{ f: 'read', key: operation.key }];
  return reads.map((read) => encodeCommand({ client: '', sequence: 0, acknowledged: 0, operation: read }));
}

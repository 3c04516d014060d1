import type { JournalRecord, Message, ReadMode, TraceEvent } from '#cluster-node';
import { nodeNames, type QuorumSystem } from '#quorums';
import type { SimEvent } from '../sim-event.ts';
import { AgreementOracle } from './agreement-oracle.ts';
import { DivergenceOracle } from './divergence-oracle.ts';
import { judgeDurability } from './durability-oracle.ts';
import { DurableMemory } from './durable-memory.ts';
import { judgeAnswer } from './early-answer-oracle.ts';
import { IrreplaceableOracle } from './irreplaceable-oracle.ts';
import { PickingOracle } from './picking-oracle.ts';
import { QuorumMasks } from './quorum-masks.ts';
import { ReadOracle, type ReadWitness } from './read-oracle.ts';
import type { RecoveredBy } from './recovered-by.ts';
import { judgeRegression } from './regression-oracle.ts';
import { RepetitionOracle } from './repetition-oracle.ts';
import { ReportOracle } from './report-oracle.ts';
import { RoundSettings } from './round-settings.ts';
import { SharedVoteOracle } from './shared-vote-oracle.ts';
import { type Executed, SnapshotOracle } from './snapshot-oracle.ts';
import { OracleViolation } from './violation.ts';
import { VouchingOracle } from './vouching-oracle.ts';

/**
 * The number of instances that are still checked after all nodes have executed them, since violations can still occur
 * there. Older ones are forgotten, so that a long run needs no more memory than a short one.
 */
const judgedAfterwards = 1_024;

/** The variant of the protocol that the nodes run. Default: recovery by the coordinator. */
type Variant = Readonly<{
  reads: ReadMode;
  recoveredBy?: RecoveredBy;
  /** Whether the rules for irreplaceable leaders are checked. Default: false. */
  checksLeaders?: boolean | undefined;
  /** The reference for restarts from a snapshot. Null: there is none. Absent: the nodes take no snapshots. */
  executed?: Executed | null | undefined;
}>;

/**
 * Checks every event of a simulated cluster, and throws an `OracleViolation` at the event that breaks a rule. The oracles
 * implement the rules independently, and share no code with the nodes or with `#quorums`.
 */
export class Oracles {
  readonly agreement: AgreementOracle;
  readonly picking: PickingOracle;
  readonly sharedVotes: SharedVoteOracle;
  readonly divergence: DivergenceOracle;
  /** Null unless these rules are checked. */
  readonly irreplaceable: IrreplaceableOracle | null;
  /** Null if the nodes take no snapshots. */
  readonly #snapshots: SnapshotOracle | null;
  readonly #reports: ReportOracle;
  readonly #repetitions: RepetitionOracle;
  /** Null while all reads are in the log. */
  readonly #readOracle: ReadOracle | null;
  /** Null while all reads are in the log. */
  readonly #vouching: VouchingOracle | null;
  readonly #quorums: RoundSettings;
  readonly #names: readonly string[];
  readonly #memories: readonly DurableMemory[];
  readonly #reads: ReadMode;
  readonly #onViolation: ((violation: OracleViolation) => void) | null;
  /** A value is chosen in each instance up to this one. */
  #chosenThrough = 0;
  /** The last checked message and its sender. A broadcast is one message, so it is checked for only one recipient. */
  #sent: Message | null = null;
  #sender = -1;

  /** `nodes`: access to the nodes' clocks and processes. `onViolation` receives violations; null: they are thrown. */
  constructor(
    system: QuorumSystem,
    { reads, recoveredBy = 'coordinator', checksLeaders = false, executed }: Variant,
    nodes: Pick<ReadWitness, 'clockMs' | 'isRunning' | 'readBasis'>,
    onViolation: ((violation: OracleViolation) => void) | null = null,
  ) {
    this.#quorums = new RoundSettings(new QuorumMasks(system), recoveredBy);
    this.#names = nodeNames(system);
    this.#reads = reads;
    this.#onViolation = onViolation;
    this.agreement = new AgreementOracle(this.#quorums, this.#names);
    this.picking = new PickingOracle(this.#quorums, this.#names);
    this.sharedVotes = new SharedVoteOracle(this.#quorums, this.#names);
    this.divergence = new DivergenceOracle(this.#names);
    this.#memories = this.#names.map(() => new DurableMemory());
    this.#repetitions = new RepetitionOracle(this.#names);
    this.#reports = new ReportOracle(this.#names, this.#memories);
    this.#snapshots = executed === undefined ? null : new SnapshotOracle(this.#names, this.#memories, executed);
    this.irreplaceable = checksLeaders
      ? new IrreplaceableOracle(this.#quorums.masksOf(0), this.#names, nodes.clockMs, reads === 'lease')
      : null;
    const witness = { names: this.#names, memories: this.#memories, quorums: this.#quorums, ...nodes };
    this.#readOracle = reads === 'index' || reads === 'lease' ? new ReadOracle(witness) : null;
    this.#vouching = this.#readOracle !== null ? new VouchingOracle(this.#names) : null;
  }

  /** @throws OracleViolation unless `onViolation` handles it */
  observe(event: SimEvent): void {
    const { kind } = event;
    if (kind === 'durable') {
      for (const record of event.records) this.#judgeRecord(event.node, record);
      return;
    }
    try {
      if (kind === 'stepped') this.#judgeStep(event);
      else if (kind === 'sent') this.#judgeSent(event.from, event.message);
      else if (kind === 'trace') this.#judgeTrace(event.node, event.trace);
      else if (kind === 'executed') this.divergence.onExecuted(event.node, event.outcome);
      else if (kind === 'answered') this.#judgeAnswer(event);
      else if (kind === 'started') this.#onRestart(event.node);
      else if (kind === 'crashed') this.irreplaceable?.onCrashed(event.node);
      else if (kind === 'snapshot') this.#snapshots?.onSnapshot(event.node, event.instance, event.records);
      else if (kind === 'restored') this.#onRestored(event);
    } catch (error) {
      this.#object(error);
    }
  }

  #judgeAnswer({ node, value, outcome }: Extract<SimEvent, { kind: 'answered' }>): void {
    judgeAnswer({ node: this.#name(node), value, outcome }, this.#reads, this.agreement);
  }

  #onRestart(node: number): void {
    this.picking.onRestart(node);
    this.sharedVotes.onRestart(node);
    this.divergence.onRestart(node);
  }

  #onRestored(event: Extract<SimEvent, { kind: 'restored' }>): void {
    this.divergence.onRestored(event.node, event.instance);
    this.#snapshots?.onRestored(event.node, event.instance, event);
  }

  #judgeSent(node: number, message: Message): void {
    if (message === this.#sent && node === this.#sender) return;
    this.#sent = message;
    this.#sender = node;
    judgeDurability(this.#name(node), message, this.#memory(node), this.#names);
    const { kind } = message;
    if (kind === 'heartbeat' && message.settled !== undefined) this.#judgeSettled(node, message.settled);
    if (kind === 'phase2a') this.#judgeObsolete(node, message.round, message.value);
  }

  /**
   * Only a leader with the new quorums has asked enough nodes to know what was chosen with the old ones. protocol.md 4.12.
   */
  #judgeObsolete(node: number, round: number, value: string): void {
    const settled = settledIn(value);
    const own = this.#quorums.numberOf(round);
    if (settled === null || own >= settled) return;
    throw new OracleViolation(
      'picking',
      `says that quorums ${settled} are settled, but leads with quorums ${own}`,
      this.#name(node),
    );
  }

  /** A leader may report an instance as on disk at all nodes only if it really is. protocol.md 4.8. */
  #judgeSettled(node: number, settled: number): void {
    const lacking = this.#memories.findIndex(({ recordedThrough }) => recordedThrough < settled);
    if (lacking === -1) return;
    throw new OracleViolation(
      'durability',
      `says that all nodes have the chosen values up to instance ${settled} on disk, but ${this.#name(lacking)} does not`,
      this.#name(node),
    );
  }

  /** A record that breaks a rule is still on disk. */
  #judgeRecord(node: number, record: JournalRecord): void {
    const memory = this.#memory(node);
    try {
      judgeRegression(this.#name(node), record, memory, this.#names);
    } catch (error) {
      this.#object(error);
    }
    memory.add(record);
    if (record.kind !== 'vote') return;
    try {
      this.agreement.onDurable(node, record);
      this.#followChosen();
    } catch (error) {
      this.#object(error);
    }
  }

  /** Passes each chosen value to the quorum settings, in the order of instances. */
  #followChosen(): void {
    for (;;) {
      const value = this.agreement.chosenIn(this.#chosenThrough + 1);
      if (value === undefined) return;
      this.#chosenThrough += 1;
      this.#quorums.onChosen(this.#chosenThrough, value);
      this.#snapshots?.onChosen(value);
    }
  }

  #judgeStep({ node, input, effects }: Extract<SimEvent, { kind: 'stepped' }>): void {
    // a third of all steps are ticks that only set the next one
    if (input.kind === 'timer' && effects.length === 1 && effects[0]?.kind === 'timer') return;
    if (input.kind === 'message') {
      // messages of a node to itself do not pass the network
      if (input.from === node) judgeDurability(this.#name(node), input.message, this.#memory(node), this.#names);
      this.#reports.onReceived(node, input.from, input.message);
      this.picking.onReceived(node, input.from, input.message);
      this.sharedVotes.onReceived(node, input.from, input.message);
      this.#vouching?.onReceived(node, input.message);
    }
    this.#readOracle?.onStepped(node, input, effects);
    let before: Message | null = null;
    for (const effect of effects) {
      if (effect.kind !== 'send' || effect.message === before) continue;
      before = effect.message;
      this.picking.onSent(before);
      this.sharedVotes.onSent(node, before);
      this.#vouching?.onSent(node, before, this.#chosenThrough);
    }
    this.irreplaceable?.onStepped(node, input, effects);
  }

  #judgeTrace(node: number, event: TraceEvent): void {
    const { kind } = event;
    if (kind === 'decided') {
      if (event.asCoordinator) this.#vouching?.onAnnounced(node, event.instance);
      return this.agreement.onLearned(node, event.instance, event.value);
    }
    if (kind === 'quorums') return this.#quorums.onChanged(this.#name(node), event.number, event.system);
    if (kind === 'round' && event.what === 'led') {
      // where reads are outside of the log, a node may know values that it has not executed yet
      const knownThrough = this.#reads === 'log' ? this.divergence.appliedBy(node) : this.#chosenThrough;
      return this.picking.onLed(event.round, knownThrough);
    }
    if (kind !== 'applied') return;
    this.agreement.onLearned(node, event.instance, event.value);
    this.#repetitions.onApplied(node, event.instance, event.value, event.duplicate);
    this.divergence.onApplied(node, event.instance, event.value);
    this.#readOracle?.onExecuted(node, event.instance);
    this.#vouching?.onExecuted(node, event.instance);
    if (event.instance % judgedAfterwards === 0) this.#forget();
  }

  #object(error: unknown): void {
    if (!(error instanceof OracleViolation) || this.#onViolation === null) throw error;
    this.#onViolation(error);
  }

  #forget(): void {
    const through = this.divergence.executedByAll - judgedAfterwards;
    this.agreement.forgetThrough(through);
    this.picking.forgetThrough(through);
    this.sharedVotes.forgetThrough(through);
    this.#repetitions.forgetThrough(through);
    for (const memory of this.#memories) memory.forgetThrough(through);
  }

  #name(node: number): string {
    return this.#names[node] ?? String(node);
  }

  #memory(node: number): DurableMemory {
    const memory = this.#memories[node];
    if (memory === undefined) throw new RangeError(`there is no node ${node}`);
    return memory;
  }
}

/** The number of the setting that the command `value` declares settled; null: it is another command. */
function settledIn(value: string): number | null {
  if (!value.startsWith('{')) return null;
  const number = /^\{"settled":(\d+)\}$/.exec(value)?.[1];
  return number === undefined ? null : Number(number);
}

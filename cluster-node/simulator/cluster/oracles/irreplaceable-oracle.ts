import { type Effect, type Message, type ReplicaEvent, roundOwner, roundWords, type TraceEvent } from '#cluster-node';
import { nodeSetSize } from '#quorums';
import type { QuorumMasks } from './quorum-masks.ts';
import { OracleViolation } from './violation.ts';

/** A round, from the step that begins it until its owner gives it up. Times are those of the owner's clock. */
type Office = {
  readonly round: number;
  /** The time of each node's latest answer to a heartbeat or probe; at first the time at which the owner began to lead. */
  readonly answeredAtMs: number[];
  isFast: boolean;
  /** Whether the owner must know that it is irreplaceable. */
  isIrreplaceable: boolean;
  /** Whether it has sent a probe instead of a heartbeat, and nothing has changed since then. */
  isCutOff: boolean;
  /** The number of heartbeats in a row that it has sent although too few nodes answer for a decision. */
  futileBeats: number;
};

type NodeState = {
  office: Office | null;
  /** The round of the irreplaceable leader that it follows; 0: none. */
  guarded: number;
  /** The nodes that have answered its probes since the last heartbeat. */
  answered: number;
  /** The highest round that it has begun, promised or been told of by a nack or a heartbeat. It survives a restart. */
  highest: number;
  /** An upper bound on its election timeout. */
  timeoutMs: number;
};

const stepsOfOwner = 4;
const timeoutMinMs = 300;
/** Every node still counts an answer of this age. */
const recentMs = 200;
/** Twice the number of heartbeats in an election timeout. */
const futileBeatsMax = 12;
/** A leader need not find out whether more nodes than this settle every collision. It may assume that they do not. */
const settlingNodesMax = 14;

/**
 * Checks that the round of an irreplaceable leader outlasts pauses and partitions, and that such a leader does not block an election.
 * It judges each node by the messages that the node has received, and leaves a margin around every timeout. It stops at a change of the
 * quorums. protocol.md 4.9.
 */
export class IrreplaceableOracle {
  readonly #names: readonly string[];
  readonly #masks: QuorumMasks;
  readonly #clockMs: (node: number) => number;
  readonly #hasLeases: boolean;
  readonly #nodes: NodeState[];
  #isOver = false;

  /** `clockMs`: the monotonic clock of a node. `hasLeases`: a lease may make a node ignore a 1a. */
  constructor(quorums: QuorumMasks, names: readonly string[], clockMs: (node: number) => number, hasLeases = false) {
    this.#hasLeases = hasLeases;
    this.#names = names;
    this.#masks = quorums;
    this.#clockMs = clockMs;
    this.#nodes = names.map(() => newState(0));
  }

  /** Whether `survivors` must decide everything without an election: an irreplaceable leader among them has the highest round. */
  mustContinue(survivors: number): boolean {
    const living = this.#nodes.filter((_, node) => (survivors & (1 << node)) !== 0);
    const office = living.find((state) => state.office?.isIrreplaceable === true)?.office ?? null;
    if (this.#isOver || office === null || living.some(({ highest }) => isAbove(highest, office.round))) return false;
    return this.#masks.isHeldBy('classic', survivors) && (!office.isFast || this.#settlesCollisions(survivors));
  }

  /** Records that the process of `node` has ended. */
  onCrashed(node: number): void {
    this.#nodes[node] = newState(this.#nodes[node]?.highest ?? 0);
  }

  /** Checks a step in which `node` handled `input` and requested these effects. @throws OracleViolation */
  onStepped(node: number, input: ReplicaEvent, effects: readonly Effect[]): void {
    const state = this.#nodes[node];
    if (state === undefined || this.#isOver) return;
    if (input.kind === 'message') this.#onReceived(node, state, input, effects);
    else if (input.kind === 'pace') state.timeoutMs = Math.max(state.timeoutMs, input.electionTimeoutMs);
    if (state.office?.isCutOff === true) this.#judgeCutOff(node, state.office, input, effects);
    let before: Message | null = null;
    for (const effect of effects) {
      if (effect.kind === 'send') {
        if (effect.message !== before) this.#onSent(node, state, effect.message);
        before = effect.message;
      } else if (effect.kind === 'alarm' || (effect.kind === 'trace' && effect.event.kind === 'quorums')) {
        this.#isOver = true;
        return;
      } else if (effect.kind === 'trace' && effect.event.kind === 'round') {
        if (input.kind !== 'begin-round') this.#judgeRound(node, state, effect.event);
        this.#onRound(node, state, effect.event);
      }
    }
  }

  #onReceived(
    node: number,
    state: NodeState,
    { from, message }: Extract<ReplicaEvent, { kind: 'message' }>,
    effects: readonly Effect[],
  ): void {
    const { kind } = message;
    if (kind === 'heartbeat-ack') {
      state.answered |= 1 << from;
      if (message.round === state.office?.round) state.office.answeredAtMs[from] = this.#clockMs(node);
    } else if (kind === 'heartbeat') {
      state.highest = Math.max(state.highest, message.round);
      if (!effects.some((effect) => effect.kind === 'send' && effect.message.kind === 'heartbeat-ack')) return;
      state.guarded = message.irreplaceable === true ? message.round : 0;
      state.answered = 0;
    } else if (kind === 'probe') {
      if (effects.some((effect) => effect.kind === 'timer')) this.#fail(node, 'delays an election because of a probe');
      if (state.guarded === 0 && from === roundOwner(message.round)) state.guarded = message.round;
    } else if (kind === 'nack') {
      state.highest = Math.max(state.highest, message.promised);
    } else if (kind === 'phase2a' || kind === 'phase1a-instance') {
      state.highest = Math.max(state.highest, message.round);
    }
  }

  #judgeCutOff(node: number, office: Office, input: ReplicaEvent, effects: readonly Effect[]): void {
    const message = input.kind === 'message' ? input.message : null;
    if (input.kind === 'pace' || message?.kind === 'heartbeat-ack') office.isCutOff = false;
    if (message?.kind !== 'phase1a' || effects.length > 0 || this.#hasLeases) return;
    this.#fail(node, `ignores the 1a of ${this.#named(message.round)}, though it is cut off`);
  }

  #onSent(node: number, state: NodeState, message: Message): void {
    const { office } = state;
    if (message.kind === 'phase1b') {
      state.guarded = 0;
      state.highest = Math.max(state.highest, message.round);
    }
    if ((message.kind !== 'heartbeat' && message.kind !== 'probe') || message.round !== office?.round) return;
    office.isCutOff = message.kind === 'probe';
    const heard = this.#answering(node, office, state.timeoutMs);
    office.isIrreplaceable =
      !this.#masks.isHeldBy('phase1', heard) &&
      (office.isIrreplaceable || this.#mayDecide(office, this.#answering(node, office, recentMs)));
    if (message.kind === 'probe' || !office.isIrreplaceable) return;
    if (message.irreplaceable !== true)
      this.#fail(
        node,
        `does not say that it is irreplaceable in ${this.#named(office.round)}, though no phase-1 quorum answers`,
      );
    office.futileBeats = this.#masks.isHeldBy('classic', heard) ? 0 : office.futileBeats + 1;
    if (office.futileBeats > futileBeatsMax)
      this.#fail(
        node,
        `blocks an election with heartbeats of ${this.#named(office.round)}, though no classic quorum answers`,
      );
  }

  #judgeRound(node: number, state: NodeState, { round, what }: RoundChange): void {
    const { office, guarded, answered, highest, timeoutMs } = state;
    if (what !== 'began' && what !== 'deposed') return;
    if (office === null) {
      if (guarded === 0 || this.#masks.isHeldBy('phase1', answered | (1 << node))) return;
      this.#fail(
        node,
        `begins ${this.#named(round)}, though the leader of ${this.#named(guarded)} is irreplaceable and no phase-1 quorum has answered a probe`,
      );
    }
    if (!office.isIrreplaceable || isAbove(highest, office.round)) return;
    if (this.#masks.isHeldBy('phase1', this.#answering(node, office, timeoutMs))) return;
    this.#fail(node, `gives up ${this.#named(office.round)}, though it is irreplaceable and knows of no higher round`);
  }

  #onRound(node: number, state: NodeState, { round, what }: RoundChange): void {
    if (what === 'began') {
      const answeredAtMs = this.#names.map(() => 0);
      state.office = { round, answeredAtMs, isFast: false, isIrreplaceable: false, isCutOff: false, futileBeats: 0 };
      state.guarded = 0;
      state.highest = Math.max(state.highest, round);
    } else if (what === 'deposed') {
      state.office = null;
    } else if (what === 'led') {
      state.office?.answeredAtMs.fill(this.#clockMs(node));
    } else if (state.office !== null) {
      state.office.isFast = true;
    }
  }

  /** The leader, and the nodes that have answered it within `withinMs`. */
  #answering(leader: number, { answeredAtMs }: Office, withinMs: number): number {
    const sinceMs = this.#clockMs(leader) - withinMs;
    return answeredAtMs.reduce((set, atMs, node) => (atMs > sinceMs ? set | (1 << node) : set), 1 << leader);
  }

  #mayDecide({ isFast }: Office, members: number): boolean {
    if (!this.#masks.isHeldBy('classic', members)) return false;
    return !isFast || this.#masks.isHeldBy('fast', members) || this.#settlesCollisions(members);
  }

  #settlesCollisions(members: number): boolean {
    return nodeSetSize(members) <= settlingNodesMax && this.#masks.doFastQuorumsMeetIn(members);
  }

  #named(round: number): string {
    return roundWords(round, this.#names);
  }

  #fail(node: number, words: string): never {
    throw new OracleViolation('irreplaceable', words, this.#names[node] ?? String(node));
  }
}

type RoundChange = Extract<TraceEvent, { kind: 'round' }>;

function newState(highest: number): NodeState {
  return { office: null, guarded: 0, answered: 0, highest, timeoutMs: timeoutMinMs };
}

/** True if `round` is above all steps of `begun`. */
function isAbove(round: number, begun: number): boolean {
  return round >= begun + stepsOfOwner;
}

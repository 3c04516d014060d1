import { Deliveries, type Delivery, eventOfDelivery } from './deliveries.ts';
import { type ExploreScope, isNarrow } from './explore-scope.ts';
import { type ClusterParts, clusterParts, ExploredNode, type RuleViolation } from './explored-node.ts';
import { isPremature } from './grouped-deliveries.ts';
import { isHarmlessCrash, isLikeCrashAfter } from './harmless-crash.ts';
import { Interned } from './interned.ts';
import type { LocalEvent } from './local-event.ts';
import { type NodePermutation, permutedEvent } from './node-symmetry.ts';
import { messageFilterOf } from './obsolete-messages.ts';
import type { Outboxes } from './outboxes.ts';
import { PairTable } from './pair-table.ts';
import { mayBegin, nextNumber, relevantState, stateAfterCrash } from './relevant-state.ts';

/** A vote on the disk of its node. */
export type DurableVote = Readonly<{ instance: number; round: number; value: string }>;

/** A value that a node believes chosen. */
export type Belief = Readonly<{ instance: number; value: string }>;

/** One state of one node, without the messages that it has sent. Nodes in equal states behave in the same way. */
export type LocalState = Readonly<{
  node: number;
  /** The last event of the shortest path to this state. null: the initial state. */
  reached: Readonly<{ from: number; by: LocalEvent }> | null;
  /** The content that remains after a crash, as text. */
  disk: string;
  /** Ids of its votes on disk. */
  votes: readonly number[];
  beliefs: readonly Belief[];
  /** Number of its planned rounds that it has started. */
  roundsBegun: number;
  mayBegin: boolean;
  crashes: number;
  /** Whether it has received its client command. */
  hasIssuedCommand: boolean;
  /** Whether it leads an open fast round. */
  leadsFast: boolean;
  /** Id of the filter for messages that can still affect this node. null: all can. */
  messageFilter: number | null;
  violation: RuleViolation | null;
}>;

/** The result of an event: the next state of the node, and the id of the outbox of messages that it sent. */
export type Outcome = Readonly<{ state: number; sent: number }>;

type NamedOutcome = Outcome & Readonly<{ event: LocalEvent }>;

/**
 * The states of single nodes, each computed once. A node is a deterministic function of its history. So the effect of
 * an event on a state is found once, by replaying the shortest history of that state plus this event.
 */
export class LocalStates {
  readonly votes: Interned<DurableVote> = new Interned();
  readonly #scope: ExploreScope;
  readonly #outboxes: Outboxes;
  readonly #deliveries: Deliveries;
  readonly #parts: ClusterParts;
  readonly #states = new Interned<LocalState>();
  readonly #ofShape = new Map<string, number[]>();
  readonly #dominating: number[][] = [];
  readonly #stepped: Map<string, readonly Outcome[]>[] = [];
  readonly #own: (readonly Outcome[])[] = [];
  /** Assigns ids to lists of inboxes. Each list is a pair of a shorter list and one more inbox. */
  readonly #inboxLists = new PairTable();
  /** Assigns ids to pairs of a state and a list of inboxes, for `#byInboxes`. */
  readonly #situations = new PairTable();
  readonly #byInboxes: (readonly Outcome[])[] = [];
  readonly #permuted = new Map<NodePermutation, number[]>();

  constructor(scope: ExploreScope, outboxes: Outboxes) {
    this.#scope = scope;
    this.#outboxes = outboxes;
    this.#deliveries = new Deliveries(scope, outboxes);
    this.#parts = clusterParts(scope);
  }

  get size(): number {
    return this.#states.size;
  }

  state(id: number): LocalState {
    return this.#states.at(id);
  }

  initial(node: number): number {
    return this.#intern(new ExploredNode(this.#parts, node), null);
  }

  /** The possible outcomes of local events (rounds, commands and crashes) in state `id`. */
  own(id: number): readonly Outcome[] {
    const known = this.#own[id];
    if (known !== undefined) return known;
    const next = distinct(this.#localEvents(id).flatMap((event) => this.#outcomes(id, event)));
    this.#own[id] = next;
    return next;
  }

  /** The possible outcomes of delivering messages to a node in state `id`. `inboxes` has one set of messages per sender. */
  byMessages(id: number, inboxes: readonly number[]): readonly Outcome[] {
    let key = 0;
    for (const inbox of inboxes) key = this.#inboxLists.idOf(key, inbox) + 1;
    return (this.#byInboxes[this.#situations.idOf(id, key)] ??= distinct(
      this.#deliveries.to(this.state(id), inboxes).flatMap((event) => this.#afterDelivery(id, event)),
    ));
  }

  /** Finds the event that led from state `id` to `outcome`. */
  eventOf(id: number, outcome: Outcome, inboxes: readonly number[]): LocalEvent {
    for (const event of [
      ...this.#localEvents(id),
      ...this.#deliveries.to(this.state(id), inboxes).map(eventOfDelivery),
    ]) {
      const found = this.#outcomes(id, event).find(
        ({ state, sent }) => state === outcome.state && sent === outcome.sent,
      );
      if (found !== undefined) return found.event;
    }
    throw new RangeError(`no event leads from state ${id} to ${outcome.state}`);
  }

  /** States that can do everything that state `id` can, with fewer crashes used. */
  dominating(id: number): readonly number[] {
    return this.#dominating[id] ?? [];
  }

  /** The state `id` with the nodes renamed by `permutation`. */
  permuted(id: number, permutation: NodePermutation): number {
    const known = this.#permuted.get(permutation) ?? [];
    this.#permuted.set(permutation, known);
    return (known[id] ??= this.#permutation(id, permutation));
  }

  #permutation(id: number, permutation: NodePermutation): number {
    const { node, reached } = this.state(id);
    if (reached === null) return this.initial(permutation[node] ?? node);
    const from = this.permuted(reached.from, permutation);
    const by = permutedEvent(reached.by, permutation);
    const explored = this.#replay(from);
    explored.apply(by);
    return this.#intern(explored, { from, by });
  }

  #localEvents(id: number): readonly LocalEvent[] {
    const state = this.state(id);
    const { rounds, homes, crashes, instances, delivered } = this.#scope;
    const round = rounds.filter((one) => one.node === state.node)[state.roundsBegun];
    const events: LocalEvent[] = [];
    if (state.crashes < crashes) events.push({ kind: 'crash' });
    if (homes.includes(state.node) && !state.hasIssuedCommand) events.push({ kind: 'command', heard: [] });
    if (round !== undefined && state.mayBegin)
      events.push({ kind: 'begin-round', roundKind: round.kind, number: nextNumber(this.#scope, state) });
    if (state.leadsFast && delivered.has('phase1b-instance'))
      for (let instance = 1; instance <= instances; instance += 1)
        events.push({ kind: 'recover', instance, heard: [] });
    return events;
  }

  #afterDelivery(id: number, delivery: Delivery): readonly Outcome[] {
    const known = this.#stepped[id] ?? new Map<string, readonly Outcome[]>();
    this.#stepped[id] = known;
    const key = `${delivery.followedBy} ${delivery.pending.map((entry) => `${entry.from} ${entry.id}`).join()}`;
    const before = known.get(key);
    if (before !== undefined) return before;
    const next = distinct(this.#outcomes(id, eventOfDelivery(delivery)));
    known.set(key, next);
    return next;
  }

  /** Possible results of `event` in state `id`, including crashes while it is handled. */
  #outcomes(id: number, event: LocalEvent): readonly NamedOutcome[] {
    const explored = this.#replay(id);
    const before = explored.describe();
    const sentBefore = explored.sent.length;
    const mayCrash = explored.crashes < this.#scope.crashes;
    const batches = explored.apply(event);
    const silent = batches.map(({ isSilent }) => isSilent);
    if (event.kind === 'deliver' && isPremature(this.#scope, explored.node, event.arrivals, silent)) return [];
    if (event.kind === 'recover' && event.heard.length > 0) {
      // Votes that do not complete a recovery are delivered later, together with the rest.
      const picks = explored.sent.slice(sentBefore).some(({ message }) => message.kind === 'phase2a');
      if (!picks || silent.slice(0, event.heard.length).includes(false)) return [];
    }
    if (explored.votes.some(({ instance }) => instance > this.#scope.instances)) return [];
    if (event.kind === 'crash' && isHarmlessCrash(this.#scope, explored, before)) {
      // Other paths can end in the same state, for example if the node learns the decision and forgets it in a crash.
      if (isNarrow(this.#scope)) this.#addDominating(this.#intern(explored, { from: id, by: event }), id);
      return [];
    }
    // If the command has no effect now, it is sent later instead.
    if (event.kind === 'command' && !silent.includes(false)) return [];
    const outcomes = [this.#outcome(explored, id, event, sentBefore)];
    if (!mayCrash || event.kind === 'crash' || event.kind === 'crash-within') return outcomes;
    for (const [index, { frames, leavesEarly }] of batches.entries()) {
      // If nothing was sent or written yet, this is the same as a crash without the event.
      const hasActed = silent.slice(0, index).includes(false) || leavesEarly;
      for (let kept = hasActed ? 0 : 1; kept < Math.max(1, frames); kept += 1) {
        const within: LocalEvent = { kind: 'crash-within', event, batches: index, frames: kept };
        const crashed = this.#replay(id);
        crashed.apply(within);
        if (isLikeCrashAfter(this.#scope, crashed, explored)) continue;
        outcomes.push(this.#outcome(crashed, id, within, sentBefore));
      }
    }
    return outcomes;
  }

  #outcome(explored: ExploredNode, from: number, event: LocalEvent, sentBefore: number): NamedOutcome {
    const sent = this.#outboxes.outboxOf(explored.sent.slice(sentBefore));
    return { state: this.#intern(explored, { from, by: event }), sent, event };
  }

  /** Creates a node and replays the history of state `id`. */
  #replay(id: number): ExploredNode {
    const explored = new ExploredNode(this.#parts, this.state(id).node);
    for (const event of this.#historyOf(id)) explored.apply(event);
    return explored;
  }

  #historyOf(id: number): readonly LocalEvent[] {
    const events: LocalEvent[] = [];
    for (let { reached } = this.state(id); reached !== null; { reached } = this.state(reached.from))
      events.push(reached.by);
    return events.reverse();
  }

  #intern(explored: ExploredNode, reached: LocalState['reached']): number {
    const { node, roundsBegun, violation, crashes, hasIssuedCommand } = explored;
    const described = explored.describe();
    const votes = [...new Set(explored.votes.map((vote) => this.#voteId(vote)))].sort((a, b) => a - b);
    const begins = mayBegin(this.#scope, explored, described);
    const future = relevantState(this.#scope, explored, described);
    // Equal for states with the same future, apart from crashes.
    const shape = JSON.stringify([node, future, votes, begins ? roundsBegun : null, hasIssuedCommand, violation]);
    const disk = JSON.stringify(stateAfterCrash(this.#scope, explored));
    const known = this.#states.size;
    const id = this.#states.id(`${shape} ${disk} ${crashes}`, () => ({
      node,
      reached,
      disk,
      votes,
      beliefs: described.learner.chosen.map(([instance, value]) => ({ instance, value })),
      roundsBegun,
      mayBegin: begins,
      crashes,
      hasIssuedCommand,
      leadsFast: described.coordinator.mode === 'fast',
      messageFilter: isNarrow(this.#scope)
        ? this.#outboxes.messageFilter(messageFilterOf(this.#scope, explored, described))
        : null,
      violation,
    }));
    if (id === known && isNarrow(this.#scope)) this.#compareWithAlike(id, shape);
    return id;
  }

  #compareWithAlike(id: number, shape: string): void {
    const alike = this.#ofShape.get(shape) ?? [];
    this.#dominating[id] = alike.filter((other) => this.#dominates(other, id));
    for (const other of alike) if (this.#dominates(id, other)) this.#addDominating(other, id);
    this.#ofShape.set(shape, [...alike, id]);
  }

  #addDominating(id: number, dominating: number): void {
    if (!this.dominating(id).includes(dominating)) this.#dominating[id]?.push(dominating);
  }

  #dominates(oneId: number, otherId: number): boolean {
    const one = this.state(oneId);
    const other = this.state(otherId);
    return one.crashes < other.crashes && (other.crashes === this.#scope.crashes || one.disk === other.disk);
  }

  #voteId({ instance, round, value }: DurableVote): number {
    return this.votes.id(`${instance} ${round} ${value}`, () => ({ instance, round, value }));
  }
}

function distinct(outcomes: readonly Outcome[]): Outcome[] {
  const byKey = new Map<string, Outcome>();
  for (const { state, sent } of outcomes) byKey.set(`${state} ${sent}`, { state, sent });
  return [...byKey.values()];
}

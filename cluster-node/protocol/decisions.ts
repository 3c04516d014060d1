import type { Acceptor } from './acceptor.ts';
import { broadcastExcept } from './broadcast.ts';
import type { ReplicaConfiguration } from './configuration.ts';
import type { Coordinator } from './coordinator.ts';
import type { Execution } from './execution.ts';
import type { Decision, Learner } from './learner.ts';
import type { ChosenEntry, Message } from './messages.ts';
import type { PendingCommands } from './pending-commands.ts';
import type { DecisionSource } from './read-rules.ts';
import type { Reads } from './reads.ts';
import { roundOwner } from './round.ts';
import type { Rounds } from './rounds.ts';
import type { Rules } from './rules.ts';
import type { Step } from './step.ts';
import type { Value } from './value.ts';

/** The roles that are informed of decisions. */
type InformedRoles = Readonly<{
  acceptor: Acceptor;
  coordinator: Coordinator;
  execution: Execution;
  learner: Learner;
  pending: PendingCommands;
  reads: Reads;
}>;

/**
 * Handles each value that this node learns to be chosen, by counting votes or from another node: notes it in the
 * journal, informs the roles, announces it if this node coordinates the round, and executes commands that are ready.
 * protocol.md 4.5.
 */
export class Decisions {
  readonly #configuration: ReplicaConfiguration;
  readonly #rules: Rules;
  readonly #rounds: Rounds;
  readonly #roles: InformedRoles;
  readonly #alarms: readonly string[];

  /** `alarms`: the alarms that this node has raised. */
  constructor(
    configuration: ReplicaConfiguration,
    rules: Rules,
    rounds: Rounds,
    roles: InformedRoles,
    alarms: readonly string[],
  ) {
    this.#configuration = configuration;
    this.#rules = rules;
    this.#rounds = rounds;
    this.#roles = roles;
    this.#alarms = alarms;
  }

  /** Handles a decision that this node found by counting votes. */
  onCounted(decision: Decision, step: Step): void {
    const { instance, round, value, voters } = decision;
    const asCoordinator = roundOwner(round) === this.#configuration.self;
    step.trace({
      kind: 'decided',
      instance,
      round,
      roundKind: this.#rounds.kindOf(round),
      value,
      voters: this.#configuration.names.filter((_, node) => (voters & (1 << node)) !== 0),
      asCoordinator,
    });
    const isAnnounced = asCoordinator && this.#roles.coordinator.announce(instance, value, round, step);
    this.#learnAll([[instance, value]], isAnnounced ? 'coordinator' : 'home node', step);
  }

  /**
   * Handles a decision that this node found by counting the votes that acceptors reported to it. Its coordinator may be
   * dead, so the other nodes are informed. They do not treat it as vouched for, because this node does not lead yet.
   */
  onReportedVotes(decision: Decision, step: Step): void {
    this.onCounted(decision, step);
    for (const to of this.#configuration.names.keys()) this.sendIfChosen(to, decision.instance, step);
  }

  /** Handles decisions that another node reported. `source`: how that node learned them. */
  onReported(entries: readonly ChosenEntry[], source: DecisionSource, step: Step): void {
    const { acceptor, coordinator, learner } = this.#roles;
    const believed = learner.believed(entries, (instance) => acceptor.voteIn(instance));
    if (coordinator.leads) this.#announceReported(believed, step);
    this.#learnAll(believed, source, step);
  }

  /** Sends another node the value that is chosen in `instance`, if this node knows it. */
  sendIfChosen(to: number, instance: number, step: Step): void {
    const { learner } = this.#roles;
    const value = learner.chosenIn(instance);
    if (value === undefined || to === this.#configuration.self) return;
    step.send(to, { kind: 'chosen', entries: [[instance, value]], next: learner.highestSeen + 1 });
  }

  /**
   * A home node may count a decision and report it before the votes reach the leader. The leader then never counts it, but the other
   * nodes still wait for its announcement.
   */
  #announceReported(reported: readonly ChosenEntry[], step: Step): void {
    const { coordinator, learner } = this.#roles;
    const entries = reported.filter(
      ([instance]) => instance > coordinator.recoveredThrough && !learner.isChosen(instance),
    );
    if (entries.length === 0) return;
    const message: Message = { kind: 'chosen', entries, next: learner.highestSeen + 1 };
    broadcastExcept(1 << this.#configuration.self, this.#rounds.nodes, message, step);
  }

  #learnAll(entries: readonly ChosenEntry[], source: DecisionSource, step: Step): void {
    const { execution, reads } = this.#roles;
    for (const [instance, value] of entries) this.#learn(instance, value, step);
    execution.executeReady(step);
    if (reads.vouch(entries, source)) execution.executeReady(step);
  }

  #learn(instance: number, value: Value, step: Step): void {
    const { acceptor, coordinator, execution, learner } = this.#roles;
    const lost = learner.valuesBesides(value, instance);
    const learned = learner.learn(instance, value);
    if (learned === 'contradiction') return this.#alarmContradiction(instance, value, step);
    if (learned === 'known') return;
    step.effects.push({ kind: 'note', record: { kind: 'chosen', instance, value } });
    const outcome = this.#rules.outcomeWhenChosen(value);
    if (outcome !== null && this.#roles.pending.remove(value)) step.answer(value, outcome);
    acceptor.onChosen(instance, value);
    coordinator.onChosen(instance, value, lost, (loser) => execution.outcomeOf(loser) !== null, step);
  }

  #alarmContradiction(instance: number, value: Value, step: Step): void {
    const known = this.#roles.learner.chosenIn(instance);
    const message = `two values are chosen in instance ${instance}: ${JSON.stringify(known)} and ${JSON.stringify(value)}`;
    if (this.#alarms.includes(message)) return;
    step.effects.push({ kind: 'alarm', message, stops: this.#configuration.onBrokenPick === 'stop' });
  }
}

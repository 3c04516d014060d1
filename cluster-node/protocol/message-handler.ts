import { assertNever } from '#foundation';
import type { Message, MessageOf } from './messages.ts';
import type { Roles } from './roles.ts';
import type { Round } from './round.ts';
import type { Rounds } from './rounds.ts';
import type { Step } from './step.ts';

/** Passes each message to its role, and informs the other roles of the result. */
export class MessageHandler {
  readonly #self: number;
  readonly #roles: Roles;
  readonly #rounds: Rounds;

  constructor(self: number, roles: Roles, rounds: Rounds) {
    this.#self = self;
    this.#roles = roles;
    this.#rounds = rounds;
  }

  onMessage(from: number, message: Message, step: Step): void {
    const wanted = roundToJoin(message);
    if (wanted !== null && !this.#rounds.knows(wanted)) {
      this.#roles.leadership.see(wanted);
      return this.#roles.catchUp.ask(from, step);
    }
    const { acceptor, catchUp, coordinator, decisions, execution, leadership, learner, reads } = this.#roles;
    switch (message.kind) {
      case 'phase1a':
        return this.#onPhase1a(from, message, step);
      case 'phase1b':
        decisions.onReported(coordinator.onPhase1b(from, message), 'other node', step);
        for (const decision of learner.countReported(from, message.votes)) decisions.onReportedVotes(decision, step);
        coordinator.proceed(step);
        if (coordinator.leads) acceptor.onLed(coordinator.round);
        return;
      case 'phase1a-instance':
        decisions.sendIfChosen(from, message.instance, step);
        return acceptor.onPhase1aInstance(from, message, step);
      case 'phase1b-instance':
        return coordinator.onPhase1bInstance(from, message, step);
      case 'phase2a':
        learner.see(message.instance);
        decisions.sendIfChosen(from, message.instance, step);
        return acceptor.onPhase2a(from, message, step);
      case 'any':
        return acceptor.onAny(from, message, step);
      case 'phase2b':
        return this.#onPhase2b(from, message, step);
      case 'propose':
        return this.#onPropose(from, message, step);
      case 'forward':
        if (execution.isSettled(message.value)) return;
        return coordinator.onForward(message.value, step);
      case 'chosen':
        decisions.onReported(message.entries, message.vouched === true ? 'coordinator' : 'other node', step);
        acceptor.realign(message.next);
        return catchUp.onEntries(from, message.entries, step);
      case 'learn':
        return catchUp.answer(from, message.from, step);
      case 'nack':
        return leadership.onNack(message.promised, step);
      case 'heartbeat':
        return this.#onHeartbeat(from, message, step);
      case 'probe':
        leadership.onProbe(from, message.round);
        return step.send(from, { kind: 'heartbeat-ack', round: message.round, chosenThrough: learner.chosenThrough });
      case 'heartbeat-ack':
        return this.#onHeartbeatAck(from, message, step);
      case 'read-request':
      case 'read-index':
      case 'confirm':
      case 'confirmation':
      case 'lease-request':
      case 'lease-grant':
        if (reads.onMessage(from, message, step)) execution.executeReady(step);
        return;
      default:
        return assertNever(message);
    }
  }

  #onPhase1a(from: number, message: MessageOf<'phase1a'>, step: Step): void {
    const { acceptor, leadership, learner, reads } = this.#roles;
    leadership.see(message.round);
    if (reads.forbids(from, step) || leadership.ignores(from, message.round, step)) return;
    const promisedBefore = acceptor.promised;
    acceptor.onPhase1a(from, message, (first) => learner.chosenFrom(first, Number.POSITIVE_INFINITY), step);
    if (acceptor.promised !== promisedBefore && from !== this.#self) leadership.stepDown(step);
  }

  #onPhase2b(from: number, message: MessageOf<'phase2b'>, step: Step): void {
    const { acceptorRecovery, coordinator, decisions, learner } = this.#roles;
    const decision = learner.count(from, message);
    if (decision !== null) return decisions.onCounted(decision, step);
    acceptorRecovery.onVote(message, step);
    coordinator.onVote(from, message, step);
  }

  #onPropose(from: number, message: MessageOf<'propose'>, step: Step): void {
    const { acceptor, coordinator, execution, learner } = this.#roles;
    if (execution.isSettled(message.value)) return;
    if (acceptor.openRound === null) return coordinator.onForward(message.value, step);
    acceptor.onPropose(from, message, (instance) => learner.isChosen(instance), step);
    learner.see(acceptor.highestVoted);
    coordinator.onProposal(from, message.value);
  }

  #onHeartbeat(from: number, message: MessageOf<'heartbeat'>, step: Step): void {
    const { acceptor, catchUp, commands, leadership, learner, settled } = this.#roles;
    const { round, next, chosenThrough } = message;
    if (message.settled !== undefined) settled.onSettled(message.settled);
    const isNew = leadership.followed !== from;
    if (!leadership.follow(from, message, step)) return;
    acceptor.onLed(round);
    acceptor.realign(next);
    const known = learner.chosenThrough;
    step.send(from, { kind: 'heartbeat-ack', round, chosenThrough: known, ...settled.ofThisNode(known) });
    catchUp.onHeartbeat(from, chosenThrough, step);
    if (isNew) commands.proposeAll(step);
  }

  #onHeartbeatAck(from: number, message: MessageOf<'heartbeat-ack'>, step: Step): void {
    const { catchUp, coordinator, leadership, learner, settled } = this.#roles;
    coordinator.onHeartbeatAck(from, message.round, step);
    leadership.onProbeAnswer(from, message.round, step);
    if (message.recorded !== undefined) settled.onRecorded(from, message.recorded);
    if (message.chosenThrough > learner.chosenThrough) catchUp.ask(from, step);
  }
}

/**
 * The round in which the message requests a promise or a vote; null: it requests neither. If nodes promised a round whose
 * quorums they do not know, and its leader was lost, none of them could begin a higher one. protocol.md 4.12.
 */
function roundToJoin(message: Message): Round | null {
  const { kind } = message;
  const isWanted = kind === 'phase1a' || kind === 'phase1a-instance' || kind === 'phase2a' || kind === 'any';
  return isWanted ? message.round : null;
}

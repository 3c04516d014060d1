import { fullNodeSet, type NodeSet } from '#quorums';
import { broadcastExcept } from './broadcast.ts';
import type { ReplicaConfiguration } from './configuration.ts';
import { InstanceMap } from './instance-map.ts';
import { isCollision } from './is-collision.ts';
import type { Learner } from './learner.ts';
import type { MessageOf } from './messages.ts';
import { Recovery } from './recovery.ts';
import { type Rivals, rivalsReach } from './rivals.ts';
import { type Round, roundStep, withStep } from './round.ts';
import type { Rounds } from './rounds.ts';
import type { Rules } from './rules.ts';
import type { Step } from './step.ts';
import { noOp, type Vote } from './value.ts';

/**
 * Detects the collisions of a coordinator's open fast round, and collects the reports needed to recover each in a later step of the
 * same round. Once a recovery has enough reports, it is removed and returned, so that the coordinator picks a value.
 * protocol.md 4.4.
 */
export class Collisions {
  readonly #configuration: ReplicaConfiguration;
  readonly #rules: Rules;
  readonly #rounds: Rounds;
  readonly #learner: Learner;
  readonly #rivals: Rivals;
  readonly #recoveries = new Map<number, Recovery>();
  /** The time at which each undecided instance was first seen in use, by a vote or because a later one is in use. */
  readonly #watchedSinceMs = new InstanceMap<number>();
  readonly counts: Record<'certain' | 'suspected', number> = { certain: 0, suspected: 0 };

  constructor(configuration: ReplicaConfiguration, rules: Rules, rounds: Rounds, learner: Learner, rivals: Rivals) {
    this.#configuration = configuration;
    this.#rules = rules;
    this.#rounds = rounds;
    this.#learner = learner;
    this.#rivals = rivals;
  }

  /**
   * Handles a vote of the open fast round that completed no quorum. `isPicked`: the 2a of the recovery has been sent. `awaited`:
   * the nodes whose votes are worth waiting for.
   */
  onVote(
    from: number,
    { instance, round, value }: MessageOf<'phase2b'>,
    { isPicked, awaited }: Readonly<{ isPicked: boolean; awaited: NodeSet }>,
    step: Step,
  ): Recovery | null {
    const recovery = this.#recoveries.get(instance);
    if (recovery !== undefined) {
      if (this.#rules.isReport({ round, value })) recovery.add(from, { round, value });
      return this.#takeIfReady(recovery);
    }
    if (isPicked) return null;
    if (!this.#watchedSinceMs.has(instance)) this.#watchedSinceMs.set(instance, step.nowMs);
    if (roundStep(round) === 1 && this.#rounds.areRecoveredByAcceptors(round)) return null; // the acceptors try first
    return isCollision(this.#learner.talliesOf(instance), round, awaited, this.#rounds)
      ? this.#recover(instance, round, { certain: true, awaited }, step)
      : null;
  }

  /** Starts the recovery of `instance` if the votes that its commands lack went to other instances. */
  recoverIfStranded(instance: number, round: Round, awaited: NodeSet, step: Step): Recovery | null {
    if (this.#recoveries.has(instance) || !this.#rivals.isStranded(instance, round, awaited)) return null;
    return this.#recover(instance, round, { certain: true, awaited }, step);
  }

  /** Handles the report of an acceptor that has no vote in the fast round. */
  onReport(from: number, message: MessageOf<'phase1b-instance'>): Recovery | null {
    const recovery = this.#recoveries.get(message.instance);
    if (recovery === undefined || !this.#rules.countsInstanceReport(message.round, recovery.round)) return null;
    recovery.add(from, message.vote);
    return this.#takeIfReady(recovery);
  }

  /**
   * Starts the recovery of `instance` of the fast round `round` if it has been undecided for too long: too few votes
   * arrived, or the acceptors skipped it.
   */
  suspect(instance: number, round: Round, awaited: NodeSet, step: Step): Recovery | null {
    const running = this.#recoveries.get(instance);
    if (running !== undefined) return this.#takeIfReady(running);
    const sinceMs = this.#watchedSinceMs.get(instance);
    if (sinceMs === undefined) this.#watchedSinceMs.set(instance, step.nowMs);
    else if (step.nowMs - sinceMs >= step.pace.suspicionMs)
      return this.#recover(instance, round, { certain: false, awaited }, step);
    return null;
  }

  /** Starts the recovery of `instance` of the fast round `round`, unless it is running. */
  recover(instance: number, round: Round, step: Step): Recovery | null {
    return this.#recoveries.has(instance)
      ? null
      : this.#recover(instance, round, { certain: false, awaited: null }, step);
  }

  /** After a vote or a decision in `instance`, asks for the reports that the recoveries near it will not get as votes. */
  askAround(instance: number, step: Step): void {
    if (this.#recoveries.size === 0) return;
    for (let near = instance - rivalsReach; near <= instance + rivalsReach; near += 1) {
      const recovery = this.#recoveries.get(near);
      if (recovery !== undefined && recovery.unasked !== 0) this.#ask(recovery, this.#rivals.dueIn(near), step);
    }
  }

  /** Asks the acceptors whose votes are overdue, and repeats the requests for missing reports. */
  resend(step: Step): void {
    for (const recovery of this.#recoveries.values()) {
      const waitedMs = step.nowMs - recovery.askedAtMs;
      if (waitedMs >= step.pace.resendMs) {
        recovery.askedAtMs = step.nowMs;
        recovery.awaited = null;
        recovery.unasked = fullNodeSet(this.#rounds.nodes);
      }
      if (waitedMs >= step.pace.suspicionMs) this.#ask(recovery, 0, step);
    }
  }

  /** Forgets a decided instance. */
  forget(instance: number): void {
    this.#recoveries.delete(instance);
    this.#watchedSinceMs.delete(instance);
  }

  /** The running recoveries with their reports. */
  describe(): readonly Readonly<{
    instance: number;
    round: Round;
    reports: readonly (readonly [number, Vote | null])[];
  }>[] {
    return [...this.#recoveries.values()].map(({ instance, round, reports }) => ({
      instance,
      round,
      reports: [...reports],
    }));
  }

  /** Forgets everything when the fast round is over. */
  clear(): void {
    this.#recoveries.clear();
    this.#watchedSinceMs.clear();
  }

  #recover(
    instance: number,
    round: Round,
    { certain, awaited }: Readonly<{ certain: boolean; awaited: NodeSet | null }>,
    step: Step,
  ): Recovery | null {
    const recovery = new Recovery(instance, this.#rules.recoveryRound(round), withStep(round, 1), step.nowMs);
    const all = fullNodeSet(this.#rounds.nodes);
    recovery.awaited = awaited === all ? null : awaited;
    recovery.unasked = all;
    for (const { round: voted, value, voters } of this.#learner.talliesOf(instance)) {
      if (withStep(voted, 1) !== recovery.from || !this.#rules.isReport({ round: voted, value })) continue;
      for (const [node] of this.#configuration.names.entries()) {
        if ((voters & (1 << node)) !== 0) recovery.add(node, { round: voted, value });
      }
    }
    this.#recoveries.set(instance, recovery);
    this.#watchedSinceMs.delete(instance);
    this.counts[certain ? 'certain' : 'suspected'] += 1;
    step.trace({ kind: 'collision', instance, round, certain });
    step.trace({ kind: 'recovery', instance, round: recovery.round });
    const awaitsVotes = certain && roundStep(round) === 1 && this.#rules.isReport({ round, value: noOp });
    this.#ask(recovery, awaitsVotes ? this.#rivals.dueIn(instance) : 0, step);
    return this.#takeIfReady(recovery);
  }

  /** Asks the acceptors that have neither reported nor been asked. `due`: those whose vote will be a report without a request. */
  #ask(recovery: Recovery, due: NodeSet, step: Step): void {
    const { round, instance, reporters } = recovery;
    // A request would cost those a sync, and arrive after their vote.
    const asked = recovery.unasked & ~reporters & ~due;
    recovery.unasked &= ~asked;
    broadcastExcept(~asked, this.#rounds.nodes, { kind: 'phase1a-instance', round, instance }, step);
  }

  #takeIfReady(recovery: Recovery): Recovery | null {
    const { reports, round, from } = recovery;
    const pick = this.#rules.decide(reports, round, from, this.#rounds);
    if (pick === 'wait' || this.#rivals.mayBecomeFree(recovery, pick)) return null;
    this.#recoveries.delete(recovery.instance);
    return recovery;
  }
}

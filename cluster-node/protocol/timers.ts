import { assertNever } from '#foundation';
import type { TimerName } from './effects.ts';
import type { Roles } from './roles.ts';
import type { Step } from './step.ts';

/** The timers of one replica, and the work that is due when they fire. */
export class Timers {
  readonly #roles: Roles;
  #heartbeatAtMs = 0;

  constructor(roles: Roles) {
    this.#roles = roles;
  }

  /** Sets all timers. */
  start(step: Step): void {
    this.#roles.leadership.arm(step);
    this.#armTick(step);
  }

  onTimer(timer: TimerName, step: Step): void {
    switch (timer) {
      case 'election':
        return this.#roles.leadership.onTimeout(step);
      case 'tick':
        this.#tick(step);
        return this.#armTick(step);
      default:
        return assertNever(timer);
    }
  }

  #tick(step: Step): void {
    const { catchUp, commands, coordinator, leadership, learner, reads } = this.#roles;
    const isHeartbeatDue = step.nowMs - this.#heartbeatAtMs >= step.pace.heartbeatMs;
    if (isHeartbeatDue) {
      this.#heartbeatAtMs = step.nowMs;
      this.#forget();
    }
    coordinator.tick(isHeartbeatDue, step);
    leadership.review(reads.holdsLease(step), step);
    commands.tick(step);
    reads.tick(leadership.leader, isHeartbeatDue, step);
    const lacksDecisions = learner.chosenThrough < learner.highestSeen || leadership.lacksQuorums;
    if (isHeartbeatDue && lacksDecisions && !coordinator.leads) {
      catchUp.askAnyNode(leadership.followed, step);
    }
  }

  /** Drops instances that no node will ask for, so that memory does not grow with the journal. protocol.md 4.8. */
  #forget(): void {
    const { acceptor, learner, settled } = this.#roles;
    const { forgettable } = settled;
    learner.forgetThrough(forgettable);
    // both roles keep the instances that are not executed here yet
    acceptor.forgetThrough(Math.min(forgettable, learner.applied));
  }

  #armTick(step: Step): void {
    const { tickMs } = step.pace;
    step.effects.push({ kind: 'timer', timer: 'tick', minMs: tickMs, maxMs: tickMs });
  }
}

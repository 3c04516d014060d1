import type { Op } from '#checker';
import { earlierWords } from './earlier-errors.ts';
import { attemptsMin, hasWaited, type Outage } from './failure-streak.ts';

/** When an operation began: before the first fault, during the faults, or after the final heal. */
export type Period = 'before' | 'during' | 'after';

const withoutAnswer: readonly Op['errorKind'][] = ['timeout', 'closed', 'unsent'];

/** Tells a follower that turns its clients away from a node that is stuck, by the kind of its errors and by who has served when. */
export class Followers {
  readonly #served: Readonly<Record<Period, Set<string>>> = { before: new Set(), during: new Set(), after: new Set() };
  /** For each node that was asked before the faults, its refusals since its last success. */
  readonly #refusals = new Map<string, number>();
  /** The nodes that refused several due operations in a row before the faults, and those that served one. */
  readonly #refusing = new Set<string>();
  readonly #willing = new Set<string>();

  /** Takes the last line of an operation. `isDue`: each node of a cluster without followers would serve it. */
  take(node: string, { type, errorKind }: Op, { began, isDue }: Readonly<{ began: Period; isDue: boolean }>): void {
    if (type === 'ok') this.#served[began].add(node);
    if (began !== 'before') return;
    // Until the first success, the system may still be starting.
    const isRefused = errorKind !== undefined && !withoutAnswer.includes(errorKind) && this.#served.before.size > 0;
    const earlier = this.#refusals.get(node) ?? 0;
    const refusals = !isDue ? earlier : isRefused ? earlier + 1 : 0;
    this.#refusals.set(node, refusals);
    if (refusals >= attemptsMin) this.#refusing.add(node);
    if (isDue && type === 'ok') this.#willing.add(node);
  }

  hasServed(node: string): boolean {
    return Object.values(this.#served).some((nodes) => nodes.has(node));
  }

  /** Whether a failed operation shows that its node works. */
  isAnswer(invoke: Op, end: Op): boolean {
    const { errorKind, error = '' } = end;
    if (errorKind === undefined)
      return earlierWords.notLeader.test(error) || (this.#areSeen && !earlierWords.unanswered.test(error));
    if (errorKind === 'not-leader') return true;
    return this.#areSeen && !withoutAnswer.includes(errorKind) && !(errorKind === 'unknown' && hasWaited(invoke, end));
  }

  /** Whether a node that only fails may still be a follower of one that serves. */
  mayExplain({ nodes, lastErrorKind }: Outage): boolean {
    const others = [...this.#served.after].filter((node) => !nodes.includes(node)).length;
    if (lastErrorKind === undefined || withoutAnswer.includes(lastErrorKind) || others === 0) return false;
    const isOneAtATime = this.#served.before.size <= 1 && others === 1;
    return lastErrorKind === 'unavailable' || isOneAtATime || this.#areSeen;
  }

  /** Whether a node of the healthy cluster has turned its clients away. Any node may then do so, because the leader can change. */
  get #areSeen(): boolean {
    if (this.#refusals.size > this.#served.before.size) return true;
    // A single node that serves at first and then refuses may have broken.
    return (
      this.#refusing.size > 1 ||
      (this.#willing.size > 0 && [...this.#refusing].some((node) => !this.#willing.has(node)))
    );
  }
}

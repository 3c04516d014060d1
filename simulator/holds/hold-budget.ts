import { MS } from '../linux.ts';

/** A node has a held thread for at most this share of the time, and `mostNs` more. */
const share = 1 / 2;
const leastNs = 3 * MS;
const mostNs = 200 * MS;
/** Sites that run all the time leave this much for those that run rarely. */
const reserveNs = 160 * MS;

/** The time for which the threads of one node may still be held. It keeps holds from starving the node. */
export class HoldBudget {
  #leftNs = mostNs;
  #atNs = 0;
  #heldUntilNs = 0;

  /** A further hold during another one costs only the time by which it outlasts that. */
  allows(nowNs: number, isRare: boolean): boolean {
    this.#leftNs = Math.min(mostNs, this.#leftNs + (nowNs - this.#atNs) * share);
    this.#atNs = nowNs;
    return this.#freeNs(isRare) >= leastNs;
  }

  /** Call it after `allows`. Returns the part of the time that the budget has. */
  take(wantedNs: number, isRare = true): number {
    const ns = Math.floor(Math.min(wantedNs, this.#freeNs(isRare)));
    this.#leftNs -= Math.max(0, ns - this.#paidNs);
    this.#heldUntilNs = Math.max(this.#heldUntilNs, this.#atNs + ns);
    return ns;
  }

  #freeNs(isRare: boolean): number {
    return this.#paidNs + (isRare || this.#leftNs > reserveNs ? this.#leftNs : 0);
  }

  get #paidNs(): number {
    return Math.max(0, this.#heldUntilNs - this.#atNs);
  }
}

import { MS } from '../linux.ts';

/** The holds of a node take at most this share of the time, and `mostNs` more. */
const share = 1 / 2;
const mostNs = 200 * MS;
/** Sites that run all the time leave this much for those that run rarely. */
const reserveNs = 160 * MS;

/** The time for which the threads of one node may still be held. It keeps holds from starving the node. */
export class HoldBudget {
  #leftNs = mostNs;
  #atNs = 0;

  allows(nowNs: number, isRare: boolean): boolean {
    this.#leftNs = Math.min(mostNs, this.#leftNs + (nowNs - this.#atNs) * share);
    this.#atNs = nowNs;
    return this.#leftNs > (isRare ? 10 * MS : reserveNs);
  }

  /** Call it after `allows`. Returns the part of the time that the budget has. */
  take(wantedNs: number): number {
    const ns = Math.floor(Math.min(wantedNs, this.#leftNs));
    this.#leftNs -= ns;
    return ns;
  }
}

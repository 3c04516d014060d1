import { MS } from '../linux.ts';

/** Sites that rarely run have a part of their own, so neither sort crowds out the other. What they leave goes to the common ones. */
const parts = {
  rare: { share: 0.2, leastNs: 20 * MS, mostNs: 340 * MS },
  common: { share: 0.3, leastNs: 30 * MS, mostNs: 60 * MS },
} as const;
const shortestNs = 3 * MS;

/** A node has a held thread for at most half of the time, and 400 ms more. So holds cannot starve it. */
export class HoldBudget {
  readonly #leftNs: Record<keyof typeof parts, number> = { rare: parts.rare.mostNs, common: parts.common.mostNs };
  #atNs = 0;
  #heldUntilNs = 0;

  allows(nowNs: number, isRare: boolean): boolean {
    const left = this.#leftNs;
    const passedNs = nowNs - this.#atNs;
    const rareNs = left.rare + passedNs * parts.rare.share;
    left.rare = Math.min(parts.rare.mostNs, rareNs);
    left.common = Math.min(parts.common.mostNs, left.common + passedNs * parts.common.share + rareNs - left.rare);
    this.#atNs = nowNs;
    return this.#freeNs(isRare ? 'rare' : 'common') >= shortestNs;
  }

  /** Call it after `allows`. Returns the part of the time that the budget has. */
  take(wantedNs: number, isRare: boolean): number {
    const part = isRare ? 'rare' : 'common';
    const ns = Math.floor(Math.min(wantedNs, this.#freeNs(part)));
    this.#leftNs[part] -= Math.max(0, ns - this.#paidNs);
    this.#heldUntilNs = Math.max(this.#heldUntilNs, this.#atNs + ns);
    return ns;
  }

  #freeNs(part: keyof typeof parts): number {
    return this.#paidNs + (this.#leftNs[part] >= parts[part].leastNs ? this.#leftNs[part] : 0);
  }

  /** A further hold during another one costs only the time by which it outlasts that. */
  get #paidNs(): number {
    return Math.max(0, this.#heldUntilNs - this.#atNs);
  }
}

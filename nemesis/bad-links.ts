import type { LinkTrouble, Rng } from '#interfaces';
import type { Link } from './grudge.ts';

/** The messages that were sent over some links, and those that were lost, late, repeated or overtaken. */
export type LinkCounts = Readonly<{ sent: number; suffered: number }>;

/** Identifies a fault. */
type Owner = object | number;

/** The maximum extra delay of a reordered message. */
const overtakenMaxMs = 100;
const copyMaxMs = 150;

/** Decides the fate of messages on the bad links of a cluster. Several faults may affect the same link. */
export class BadLinks {
  readonly #rng: Rng;
  readonly #ofLink = new Map<string, BadLink[]>();

  constructor(rng: Rng) {
    this.#rng = rng;
  }

  /** Applies `trouble` to `links` until `owner` ends it. */
  begin(owner: Owner, links: readonly Link[], trouble: LinkTrouble): void {
    for (const link of links) {
      const known = this.#ofLink.get(keyOf(link)) ?? [];
      this.#ofLink.set(keyOf(link), [...known, new BadLink(owner, trouble, this.#rng)]);
    }
  }

  end(owner: Owner): void {
    for (const [key, bad] of this.#ofLink) {
      const left = bad.filter((one) => one.owner !== owner);
      if (left.length === 0) this.#ofLink.delete(key);
      else this.#ofLink.set(key, left);
    }
  }

  /**
   * The additional delays after which a message arrives: none if it is lost, several if it is repeated. Null: the link is good.
   * `sizeBytes` is called only if it matters.
   */
  delaysOf(link: Link, sizeBytes: () => number, nowMs: number): readonly number[] | null {
    const bad = this.#ofLink.size === 0 ? undefined : this.#ofLink.get(keyOf(link));
    if (bad === undefined) return null;
    return bad.reduce<readonly number[]>(
      (delays, one) => delays.flatMap((delayMs) => one.delays(sizeBytes, nowMs).map((more) => delayMs + more)),
      [0],
    );
  }

  /** The counts of each link that `owner` has made bad. */
  countsOf(owner: Owner): readonly LinkCounts[] {
    return [...this.#ofLink.values()].flat().filter((bad) => bad.owner === owner);
  }
}

/** One link with one trouble. */
class BadLink implements LinkCounts {
  readonly owner: Owner;
  sent = 0;
  suffered = 0;
  readonly #trouble: LinkTrouble;
  readonly #rng: Rng;
  /** When the link has transmitted everything that was sent. */
  #busyUntilMs = 0;
  #lastArrivalMs = 0;

  constructor(owner: Owner, trouble: LinkTrouble, rng: Rng) {
    this.owner = owner;
    this.#trouble = trouble;
    this.#rng = rng;
  }

  delays(sizeBytes: () => number, nowMs: number): readonly number[] {
    const { lost = 0, repeated = 0, reordered = 0, flapMs = 0 } = this.#trouble;
    this.sent += 1;
    const isSilent = flapMs > 0 && Math.floor(nowMs / flapMs) % 2 === 0;
    if (isSilent || this.#happens(lost)) {
      this.suffered += 1;
      return [];
    }
    const isOvertaken = this.#happens(reordered);
    const delayMs = isOvertaken ? this.#rng.fraction() * overtakenMaxMs : this.#inOrder(sizeBytes, nowMs);
    const isRepeated = this.#happens(repeated);
    if (isOvertaken || isRepeated || delayMs > 0) this.suffered += 1;
    return isRepeated ? [delayMs, delayMs + this.#rng.fraction() * copyMaxMs] : [delayMs];
  }

  /** The delay of a message that arrives after all earlier ones. */
  #inOrder(sizeBytes: () => number, nowMs: number): number {
    const { delayMs = 0, jitterMs = 0, bytesPerSecond = 0 } = this.#trouble;
    let arrivalMs = nowMs + delayMs + (jitterMs > 0 ? this.#rng.fraction() * jitterMs : 0);
    if (bytesPerSecond > 0) {
      this.#busyUntilMs = Math.max(this.#busyUntilMs, nowMs) + (sizeBytes() / bytesPerSecond) * 1000;
      arrivalMs += this.#busyUntilMs - nowMs;
    }
    this.#lastArrivalMs = Math.max(this.#lastArrivalMs, arrivalMs);
    return this.#lastArrivalMs - nowMs;
  }

  #happens(fraction: number): boolean {
    return fraction > 0 && this.#rng.fraction() < fraction;
  }
}

function keyOf({ from, to }: Link): string {
  return `${from}>${to}`;
}

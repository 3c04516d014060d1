import type { Link } from './grudge.ts';

/** Tracks the cut links by owner. Two faults may cut the same link; it is restored when both have ended. */
export class Cuts {
  readonly #linksOf = new Map<object, readonly Link[]>();

  /** Cuts `links` until `owner` ends the cut. */
  begin(owner: object, links: readonly Link[]): void {
    this.#linksOf.set(owner, links);
  }

  end(owner: object): void {
    this.#linksOf.delete(owner);
  }

  /** Whether the link is cut. */
  include({ from, to }: Link): boolean {
    return [...this.#linksOf.values()].flat().some((cut) => cut.from === from && cut.to === to);
  }
}

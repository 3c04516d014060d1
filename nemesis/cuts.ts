import type { CutLink } from '#interfaces';

/** Tracks the cut links by owner. Two faults may cut the same link; it is restored when both have ended. */
export class Cuts {
  readonly #linksOf = new Map<object, readonly CutLink[]>();

  /** Cuts `links` until `owner` ends the cut. */
  begin(owner: object, links: readonly CutLink[]): void {
    this.#linksOf.set(owner, links);
  }

  end(owner: object): void {
    this.#linksOf.delete(owner);
  }

  get all(): readonly CutLink[] {
    return [...this.#linksOf.values()].flat();
  }

  /** Whether the link is cut, as a whole or at its port. */
  include({ from, to, port }: CutLink): boolean {
    const covers = (cut: CutLink): boolean =>
      cut.port === undefined || (cut.port.at === port?.at && cut.port.id === port.id);
    return this.all.some((cut) => cut.from === from && cut.to === to && covers(cut));
  }
}

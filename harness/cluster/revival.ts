/** Restarts nodes after all have died. The node with the most recent data starts first. */
export class Revival {
  readonly #progress = new Map<string, number>();
  readonly #awaited: Set<string>;

  constructor(nodes: readonly string[]) {
    this.#awaited = new Set(nodes);
  }

  /** Whether `node` has not reported its progress yet. */
  awaits(node: string): boolean {
    return this.#awaited.has(node);
  }

  tell(node: string, progress: number): void {
    this.#progress.set(node, progress);
    this.#awaited.delete(node);
  }

  /** The node that starts first; ties are broken by name. Null until all have reported their progress. */
  get first(): string | null {
    if (this.#awaited.size > 0) return null;
    const [furthest] = [...this.#progress].toSorted(
      ([name, progress], [otherName, other]) => other - progress || (name < otherName ? -1 : 1),
    );
    return furthest?.[0] ?? null;
  }
}

/** The last number that a script printed; -1 if there is none, so that the node starts last. */
export function progressIn(printed: string): number {
  const last = printed.trim().split('\n').at(-1)?.trim() ?? '';
  return /^-?\d+$/.test(last) ? Number(last) : -1;
}

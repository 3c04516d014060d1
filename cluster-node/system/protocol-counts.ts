/** Totals over the traces of all nodes. An instance that several coordinators decided counts once. */
export type ProtocolCounts = Readonly<{
  /** Instances decided in fast rounds, and in classic ones. */
  fast: number;
  classic: number;
  /** Instances in which acceptors voted differently in one fast round, or seemed to. */
  collisions: number;
  /** Coordinated recoveries. */
  recoveries: number;
  /** Number of picks for each case of the rule PICK. */
  picks: Readonly<Record<string, number>>;
}>;

/** Adds up trace events, one by one. */
export class ProtocolCounter {
  readonly #decided = new Map<unknown, unknown>();
  readonly #collided = new Set<unknown>();
  readonly #recovered = new Set<string>();
  readonly #picks: Record<string, number> = { K1: 0, K2a: 0, K2b: 0, K2c: 0, broken: 0 };

  /** Ignores events of other kinds. */
  count(event: Readonly<Record<string, unknown>>): void {
    const { kind, instance, round } = event;
    if (kind === 'decided' && !this.#decided.has(instance)) this.#decided.set(instance, event['roundKind']);
    if (kind === 'collision') this.#collided.add(instance);
    if (kind === 'recovery') this.#recovered.add(`${String(instance)}/${String(round)}`);
    if (kind === 'pick') {
      const pickCase = String(event['case']);
      this.#picks[pickCase] = (this.#picks[pickCase] ?? 0) + 1;
    }
  }

  counts(): ProtocolCounts {
    const kinds = [...this.#decided.values()];
    return {
      fast: kinds.filter((kind) => kind === 'fast').length,
      classic: kinds.filter((kind) => kind === 'classic').length,
      collisions: this.#collided.size,
      recoveries: this.#recovered.size,
      picks: { ...this.#picks },
    };
  }
}

import type { StepKind } from '../cycle.ts';
import type { Level } from '../isolation-levels.ts';

/** The last write of the transaction `by` to a key, and the reads of a register that returned it. */
export type Write = Readonly<{
  by: number;
  key: string | number;
  value: unknown;
  reads: Readonly<{ by: number; index: number }>[];
}>;

/** The order of two writes of one key. `because` is null if it is only one of the cases that the history leaves open. */
export type WriteOrder = Readonly<{ first: Write; second: Write; because: Dependency | 'listed' | 'assumed' | null }>;

/** A reason why the transaction `from` comes before `to`. `index` is the place of the read in its transaction, for wr and rw. */
export type Dependency = Readonly<{
  type: StepKind | 'commit';
  from: number;
  to: number;
  key?: string | number;
  value?: unknown;
  nextValue?: unknown;
  index?: number;
  /** The order of writes on which it rests. */
  order?: WriteOrder;
}>;

/** A walk that ends with `last`. */
type Walk = Readonly<{
  last: Dependency;
  before: Walk | null;
  length: number;
  misses: number;
  hasOverwrite: boolean;
  hasCommit: boolean;
}>;

/**
 * Dependencies without a cycle that the level forbids. A history satisfies a level if and only if some order of its writes gives such a graph
 * (Adya 1999; Cerone, Gotsman & Yang, "Algebraic Laws for Weak Consistency", CONCUR 2017).
 */
export class DependencyGraph {
  readonly #outgoing: Dependency[][];
  readonly #added: Dependency[] = [];
  readonly #level: Level;
  readonly #spend: (steps: number) => void;

  constructor(transactionCount: number, level: Level, spend: (steps: number) => void) {
    this.#outgoing = Array.from({ length: transactionCount }, () => []);
    this.#level = level;
    this.#spend = spend;
  }

  get size(): number {
    return this.#added.length;
  }

  /** Adds dependencies until one closes a forbidden cycle. Returns a shortest such cycle, or null. */
  add(dependencies: readonly Dependency[]): readonly Dependency[] | null {
    for (const dependency of dependencies) {
      const cycle = this.#cycleThrough(dependency);
      if (cycle !== null) return cycle;
      this.#outgoing[dependency.from]?.push(dependency);
      this.#added.push(dependency);
    }
    return null;
  }

  /** Removes the newest dependencies until `size` are left. */
  shrinkTo(size: number): void {
    for (const { from } of this.#added.splice(size)) this.#outgoing[from]?.pop();
  }

  #cycleThrough(first: Dependency): readonly Dependency[] | null {
    const walks = [extended(null, first)];
    const visited = new Set<string>();
    for (const walk of walks) {
      for (const next of this.#outgoing[walk.last.to] ?? []) {
        this.#spend(8);
        const longer = extended(walk, next);
        if (!this.#mayFollow(walk.last, next) || !this.#mayBeForbidden(longer)) continue;
        if (next.to === first.from && this.#mayFollow(next, first)) return stepsOf(longer);
        const state = `${next.to} ${next.type} ${longer.misses > 0} ${longer.hasOverwrite} ${longer.hasCommit}`;
        if (visited.size < visited.add(state).size) walks.push(longer);
      }
    }
    return null;
  }

  /** A missed write (rw) only counts if the step before it shows something to the reader. */
  #mayFollow(step: Dependency, next: Dependency): boolean {
    const { view, seesConflicts } = this.#level;
    if (next.type !== 'rw' || view === 'total') return true;
    if (view === 'committed' || step.type === 'rw' || step.type === 'commit') return false;
    if (view === 'monotonic') return step.type === 'wr' && (step.index ?? 0) <= (next.index ?? 0);
    return step.type !== 'ww' || seesConflicts;
  }

  /** Without snapshots, a forbidden cycle has one missed write at most, and its other steps show that write to the reader. */
  #mayBeForbidden({ misses, length, hasOverwrite, hasCommit }: Walk): boolean {
    const { view, seesConflicts } = this.#level;
    if (misses === 0 || view === 'prefix' || view === 'total') return true;
    return misses === 1 && !hasCommit && (view === 'transitive' ? seesConflicts || !hasOverwrite : length <= 2);
  }
}

function extended(before: Walk | null, last: Dependency): Walk {
  const misses = (before?.misses ?? 0) + Number(last.type === 'rw');
  return {
    last,
    before,
    length: (before?.length ?? 0) + 1,
    misses,
    hasOverwrite: before?.hasOverwrite === true || last.type === 'ww',
    hasCommit: before?.hasCommit === true || last.type === 'commit',
  };
}

function stepsOf(walk: Walk): readonly Dependency[] {
  const steps: Dependency[] = [];
  for (let part: Walk | null = walk; part !== null; part = part.before) steps.push(part.last);
  return steps.reverse();
}

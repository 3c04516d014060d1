import type { Choice } from './choices.ts';
import { type Commits, readersOf, sourcesOf, writerOf } from './commits.ts';

const restlessCount = 128;

/**
 * Counts how many choices were about each writer. A few transactions that are illegal by themselves fit nowhere among the others, and the search
 * would try every place for them. Their counts soon stand out, and by themselves they are quickly refuted.
 */
export class Troubles {
  readonly #commits: Commits;
  readonly #counts: Int32Array;
  #highest = 0;
  #threshold = 32;

  constructor(commits: Commits) {
    this.#commits = commits;
    this.#counts = new Int32Array(commits.table.size);
  }

  /** Whether the highest count has doubled since the last groups. */
  get areDue(): boolean {
    return this.#highest >= this.#threshold;
  }

  /** Whether so many choices were about the writer of `chain` that further ones would probably follow. */
  isRestless(chain: number): boolean {
    return (this.#counts[writerOf(this.#commits, chain)] ?? 0) > restlessCount;
  }

  count({ first, second }: Choice): void {
    for (const t of [writerOf(this.#commits, first), writerOf(this.#commits, second)]) {
      this.#counts[t] = (this.#counts[t] ?? 0) + 1;
      this.#highest = Math.max(this.#highest, this.#counts[t] ?? 0);
    }
  }

  /** Growing groups of the writers with the highest counts, with their readers, and with the writers that those have read. */
  *groups(): Generator<readonly number[]> {
    const counts = this.#counts;
    const commits = this.#commits;
    const ranked = [...counts.keys()]
      .filter((t) => (counts[t] ?? 0) > 1)
      .sort((one, other) => (counts[other] ?? 0) - (counts[one] ?? 0));
    this.#threshold *= 2;
    for (let size = 4; size <= Math.min(this.#threshold / 4, 2 * ranked.length); size *= 2) {
      const readers = ranked.slice(0, size).flatMap((t) => [t, ...readersOf(commits, t)]);
      const group = new Set(readers.flatMap((t) => [t, ...sourcesOf(commits, t)]));
      if (group.size > counts.length / 4) return;
      yield [...group];
    }
  }
}

import { failureKey } from '../../lab/related-violations.ts';
import type { Attempt } from '../../lab/search.ts';
import type { HuntedPlan } from '../runs/hunt-runs.ts';

/** The first run of a kind, the number of all its runs, and the next few of them. */
export type RunsOfKind = Readonly<{ first: HuntedPlan; count: number; later: readonly HuntedPlan[] }>;

/** Runs that look alike may have different causes. So the commands of this many later ones are kept, without their files. */
const laterMax = 5;

/** The runs of a hunt that have one verdict, grouped by what went wrong. Pure. */
export class RunsByKind {
  readonly #verdict: Attempt['verdict'];
  readonly #kindsMax: number;
  readonly #kinds = new Map<string, RunsOfKind>();

  constructor(verdict: Attempt['verdict'], kindsMax: number) {
    this.#verdict = verdict;
    this.#kindsMax = kindsMax;
  }

  get all(): readonly RunsOfKind[] {
    return [...this.#kinds.values()];
  }

  /** Whether the run would be the first of its kind. */
  isNew(ended: Attempt): boolean {
    return ended.verdict === this.#verdict && this.#kinds.size < this.#kindsMax && !this.#kinds.has(failureKey(ended));
  }

  add(ended: HuntedPlan): void {
    const key = failureKey(ended);
    const known = ended.verdict === this.#verdict ? this.#kinds.get(key) : undefined;
    if (known !== undefined)
      this.#kinds.set(key, { ...known, count: known.count + 1, later: [...known.later, ended].slice(0, laterMax) });
    else if (this.isNew(ended)) this.#kinds.set(key, { first: ended, count: 1, later: [] });
  }
}

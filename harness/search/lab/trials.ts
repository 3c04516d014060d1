import type { WantedViolation } from './related-violations.ts';
import type { Attempt, Search } from './search.ts';
import { attemptText, outcomeOf, type Tally, tallyOf } from './tally.ts';

/** Runs cases, and remembers how each ended. Cases are plain data. */
export class Trials<Case> {
  readonly #search: Pick<Search<Case>, 'run'>;
  readonly #wanted: WantedViolation | null;
  readonly #say: (line: string) => void;
  readonly #attempts = new Map<string, readonly Attempt[]>();
  #isOver = false;

  /** `wanted` null: no violation is expected. */
  constructor(search: Pick<Search<Case>, 'run'>, wanted: WantedViolation | null, say: (line: string) => void) {
    this.#search = search;
    this.#wanted = wanted;
    this.#say = say;
  }

  /** Whether a run was interrupted. No other starts then. */
  get isOver(): boolean {
    return this.#isOver;
  }

  get count(): number {
    return this.all.length;
  }

  get all(): readonly Attempt[] {
    return [...this.#attempts.values()].flat();
  }

  attemptsOf(one: Case): readonly Attempt[] {
    return this.#attempts.get(JSON.stringify(one)) ?? [];
  }

  /** Takes a run of `one` that was made elsewhere. */
  adopt(one: Case, attempt: Attempt): void {
    this.#attempts.set(JSON.stringify(one), [attempt]);
  }

  /** The latest run of `one` that failed in the wanted way. */
  failureOf(one: Case): Attempt | null {
    return this.attemptsOf(one).findLast((attempt) => outcomeOf(attempt, this.#wanted) === 'same') ?? null;
  }

  /** Runs `one` unless it has run before. Several calls may be under way at the same time. */
  async once(one: Case, label: string, unwanted: AbortSignal): Promise<void> {
    if (this.#isOver || this.attemptsOf(one).length > 0) return;
    const attempt = await this.#search.run(one, unwanted);
    if (attempt === null) this.#isOver ||= !unwanted.aborted;
    else {
      this.#attempts.set(JSON.stringify(one), [attempt]);
      this.#say(`${label}: ${attemptText(attempt, this.#wanted)}`);
    }
  }

  /** Runs `one` until `isEnough`, and returns how these runs and those after the first `skipped` ended. */
  async repeat(one: Case, label: string, isEnough: (tally: Tally) => boolean, skipped = 0): Promise<Tally> {
    for (;;) {
      const attempts = this.attemptsOf(one);
      const tally = tallyOf(attempts.slice(skipped), this.#wanted);
      if (this.#isOver || isEnough(tally)) return tally;
      this.#say(`${label}, try ${tally.tries + 1}`);
      const attempt = await this.#search.run(one);
      if (attempt === null) this.#isOver = true;
      else {
        this.#attempts.set(JSON.stringify(one), [...attempts, attempt]);
        this.#say(`  ${attemptText(attempt, this.#wanted)}`);
      }
    }
  }
}

/** A search that has not found its failure notes how far it has got. The next one with the same build then tries other seeds. */
import { hash } from 'node:crypto';
import { existsSync, rmSync } from 'node:fs';
import * as z from 'zod/mini';
import { counted, fileTextOrNull, orElse, readJson } from '#foundation';
import { type RunFiles, readSimulationRecord, storeJson } from '#harness/stored';
import { avoidedSchema } from '../explain/avoidance.ts';
import { hasUnfinishedExplanation } from '../explain/kept-experiments.ts';
import type { OtherBugs } from './other-bugs.ts';

/** `build`: a digest of the programs of the first try, and of what they did. `plans`: so many of the likely plans are done. */
const fileSchema = z.object({
  version: z.literal(1),
  build: z.string(),
  plans: z.int().check(z.gte(0), z.lte(100_000)),
  avoided: z.array(avoidedSchema),
});

/** A stored run that is read-only gets no note. */
export class SearchProgress {
  /** The number of plans that this search and the earlier ones have begun. */
  count = 0;
  readonly #path: string;
  readonly #otherBugs: OtherBugs;
  readonly #say: (line: string) => void;
  #build: string | null = null;

  constructor(stored: RunFiles, otherBugs: OtherBugs, say: (line: string) => void) {
    this.#path = stored.search;
    this.#otherBugs = otherBugs;
    this.#say = say;
  }

  /** Takes each try. The first one shows which build is here. */
  see(run: RunFiles): void {
    const { files, hash: ofTrace } = readSimulationRecord(run) ?? {};
    this.#build ??= hash('sha256', JSON.stringify([files, ofTrace, fileTextOrNull(run.images)]));
  }

  /** The first plan, and those that no earlier search has tried with this build. A plan is done when the next is asked for, unless the time `isOver`. */
  *unused<Plan>(plans: Iterable<Plan>, time: Readonly<{ isOver: boolean }>): Generator<Plan> {
    const { data: stored } = fileSchema.safeParse(orElse(() => readJson(this.#path), null));
    let earlier = 0;
    for (const plan of plans) {
      if (++this.count <= earlier) continue;
      yield plan;
      const build = this.#build;
      if (build === null || time.isOver) continue;
      if (this.count === 1 && stored?.build === build) {
        earlier = stored.plans;
        this.#otherBugs.adopt(stored.avoided);
        this.#say(`going on after the ${counted(earlier, 'plan')} of an earlier search`);
        continue;
      }
      const progress = { version: 1, build, plans: this.count, avoided: this.#otherBugs.avoided };
      orElse(() => storeJson(this.#path, progress, { isExact: true }), undefined);
    }
  }

  /** Call it before a found run is explained. The note stays until `end`, even if another command finishes that explanation. */
  hold(): void {
    if (!existsSync(this.#path)) orElse(() => storeJson(this.#path, { version: 1 }, { isExact: true }), undefined);
  }

  /** Call it with the run that was found. Only its finished explanation tells whether it has the trigger of the stored one. */
  end(found: RunFiles): void {
    if (!hasUnfinishedExplanation(found)) orElse(() => rmSync(this.#path, { force: true }), undefined);
  }
}

/** Whether work is left on the simulated run that stands for the `stored` one, or is that one itself. */
export function isUnfinished(stored: RunFiles, exact: RunFiles): boolean {
  return hasUnfinishedExplanation(exact) || existsSync(stored.search);
}

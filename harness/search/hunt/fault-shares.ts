import type { RunPlan } from '#harness/plan';
import { namesIn, stepsBeforeCut } from '#nemesis';

/** No action can have this name. */
const threadDelays = 'threads:held';

/**
 * The trigger of an old bug may be any fault of a kind, and a new bug may need that kind too. So no kind is left out of two runs in a row
 * that have drawn it. Each kind then gets at least half of its runs, and the others can pass.
 */
export class FaultShares {
  /** The kinds that were left out of the last run that has drawn them. */
  readonly #waiting = new Set<string>();

  /** Whether the next run may have the plan `careful`. Otherwise it has to be made as it was `drawn`. Call it once for each run. */
  allows(drawn: RunPlan, careful: RunPlan): boolean {
    const [all, kept] = [kindsOf(drawn), kindsOf(careful)];
    const leftOut = [...all].filter((kind) => !kept.has(kind));
    const isAllowed = leftOut.every((kind) => !this.#waiting.has(kind));
    for (const kind of all) this.#waiting.delete(kind);
    for (const kind of isAllowed ? leftOut : []) this.#waiting.add(kind);
    return isAllowed;
  }
}

function kindsOf({ schedule, races }: RunPlan): ReadonlySet<string> {
  const faults = stepsBeforeCut(schedule.steps).flatMap(({ plan, isMuted }) => (isMuted === true ? [] : namesIn(plan)));
  return new Set(races === undefined ? faults : [...faults, threadDelays]);
}

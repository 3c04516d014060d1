import * as z from 'zod/mini';
import type { Place, Rng } from '#interfaces';
import { type PlaceOutcome, placeOutcomes, policy, printPlace } from '#nemesis';
import { placeSchema, type RunStatistics } from '../runs/run-statistics.ts';

/**
 * `count`: how often the nodes were there. `causes`: how often after what, as in a `RunStatistics`. `strikes`: by outcome. `misses`: the faults that
 * waited in vain. `isChanged`: its code is new in this build.
 */
export type PlaceCell = Readonly<{
  place: Place;
  fingerprint: string;
  count: number;
  causes: Readonly<Record<string, number>>;
  strikes: Readonly<Record<string, number>>;
  misses: number;
  isChanged: boolean;
}>;

export const placesSchema: z.ZodMiniType<readonly PlaceCell[]> = z.array(
  z.object({
    place: placeSchema,
    fingerprint: z.string(),
    count: z.number(),
    causes: z.record(z.string(), z.number()),
    strikes: z.record(z.string(), z.number()),
    misses: z.number(),
    isChanged: z.boolean(),
  }),
);

/** A place with the faults for it. `causes`: as in `PlaceCell`. */
export type Aim = Readonly<{ place: Place; outcomes: readonly PlaceOutcome[]; causes: PlaceCell['causes'] }>;

/** A program that names its files or lines at random must not fill the memory. */
const placesMax = 10_000;
const causesMax = 8;
const { outcomes: outcomesPerAim, missesMax, missCounts, callShare, firstCalls } = policy.places;

/** Counts the faults at each place of the program, and chooses the places that were struck least. Pure. */
export class PlaceTable {
  readonly #cells: Map<string, PlaceCell>;
  /** Whether the code of a known place has changed. Then a place that is not known may be new in the program. */
  #isNewBuild = false;

  constructor(saved: readonly PlaceCell[] = []) {
    this.#cells = new Map(saved.map((cell) => [printPlace(cell.place), cell]));
  }

  save(): readonly PlaceCell[] {
    return [...this.#cells.values()];
  }

  /** How often the nodes have been there. */
  countAt(place: Place): number {
    return this.#cells.get(printPlace(place))?.count ?? 0;
  }

  learn({ places, aims }: Pick<RunStatistics, 'places' | 'aims'>): void {
    const known = places.map(({ place }) => this.#cells.get(printPlace(place)));
    this.#isNewBuild ||= known.some((cell, at) => cell !== undefined && cell.fingerprint !== places[at]?.fingerprint);
    for (const [at, { place, fingerprint, count, causes }] of places.entries()) {
      const before = known[at];
      if (before === undefined && this.#cells.size >= placesMax) continue;
      const fresh = { strikes: {}, misses: 0, isChanged: this.#isNewBuild };
      this.#cells.set(printPlace(place), {
        ...(before?.fingerprint === fingerprint ? before : fresh),
        place,
        fingerprint,
        count: (before?.count ?? 0) + count,
        causes: mostFrequent(added(before?.causes ?? {}, causes)),
      });
    }
    for (const { place, outcome, isStruck } of aims) {
      const cell = this.#cells.get(printPlace(place));
      const change = isStruck
        ? { strikes: added(cell?.strikes ?? {}, [outcome]) }
        : { misses: (cell?.misses ?? 0) + 1 };
      if (cell !== undefined) this.#cells.set(printPlace(place), { ...cell, ...change });
    }
  }

  /** The calls that have never failed, although they could. Each has its own code for that, which nothing else reaches. */
  chooseForErrors(count: number, { isAllowed, isUsable, rng }: Choice): readonly Aim[] {
    const errorsAt = ({ place }: PlaceCell) =>
      placeOutcomes(place).filter(({ needs }) => needs === 'error' && isAllowed(needs));
    const isOwed = (cell: PlaceCell): boolean =>
      cell.misses < missesMax &&
      errorsAt(cell).length > 0 &&
      errorsAt(cell).every(({ outcome }) => cell.strikes[outcome] === undefined);
    return rng
      .shuffled(this.save().filter((cell) => cell.place.kind === 'call' && isUsable(cell) && isOwed(cell)))
      .toSorted((one, other) => Number(other.isChanged) - Number(one.isChanged) || one.misses - other.misses)
      .slice(0, count)
      .map((cell) => ({ place: cell.place, causes: cell.causes, outcomes: [rng.pick(errorsAt(cell)).outcome] }));
  }

  /** `isAllowed` gets the entry of `--nemesis` that an outcome needs. `isUsable`: whether the run can bring the nodes to the place. */
  choose(count: number, { isAllowed, isUsable, rng }: Choice): readonly Aim[] {
    const outcomesOf = ({ place }: PlaceCell) => placeOutcomes(place).filter(({ needs }) => isAllowed(needs));
    const cells = rng.shuffled(this.save().filter((cell) => isUsable(cell) && outcomesOf(cell).length > 0));
    const { calls = [], others = [] } = Object.groupBy(
      cells.toSorted(
        (one, other) => spentOn(one) - spentOn(other) || Number(comesFirst(other)) - Number(comesFirst(one)),
      ),
      ({ place }) => (place.kind === 'call' ? 'calls' : 'others'),
    );
    return Array.from({ length: Math.min(count, cells.length) }).flatMap((): readonly Aim[] => {
      const isChangeFirst = others[0] !== undefined && spentOn(others[0]) < 0;
      const takesCall =
        others.length === 0 ||
        (calls.length > 0 && rng.fraction() < (isChangeFirst ? callShare.afterChange : callShare.usual));
      const cell = (takesCall ? calls : others).shift();
      if (cell === undefined) return [];
      return [{ place: cell.place, causes: cell.causes, outcomes: leastStruck(rng.shuffled(outcomesOf(cell)), cell) }];
    });
  }
}

export type Choice = Readonly<{
  isAllowed: (entry: string) => boolean;
  isUsable: (cell: PlaceCell) => boolean;
  rng: Rng;
}>;

function comesFirst({ place }: PlaceCell): boolean {
  return place.kind === 'call' && firstCalls.some((call) => call === place.call);
}

/** What a new build has changed comes before all else. */
function spentOn({ strikes, misses, isChanged }: PlaceCell): number {
  const spent = Object.values(strikes).reduce((sum, count) => sum + count, misses * missCounts);
  return isChanged && spent < outcomesPerAim ? spent - outcomesPerAim : spent;
}

/** Of different kinds of fault, so that a place soon has had a crash, an error and a stall. */
function leastStruck(outcomes: ReturnType<typeof placeOutcomes>, { strikes }: PlaceCell): readonly PlaceOutcome[] {
  const struck = (some: typeof outcomes): number => some.reduce((sum, { outcome }) => sum + (strikes[outcome] ?? 0), 0);
  return [...Map.groupBy(outcomes, ({ needs }) => needs).values()]
    .toSorted((one, other) => struck(one) / one.length - struck(other) / other.length || other.length - one.length)
    .slice(0, outcomesPerAim)
    .map((kind) => kind.reduce((best, one) => (struck([one]) < struck([best]) ? one : best)).outcome);
}

function added(counts: Readonly<Record<string, number>>, names: readonly string[]): Readonly<Record<string, number>> {
  const sums = new Map(Object.entries(counts));
  for (const name of names) sums.set(name, (sums.get(name) ?? 0) + 1);
  return Object.fromEntries(sums);
}

function mostFrequent(counts: Readonly<Record<string, number>>): Readonly<Record<string, number>> {
  const sorted = Object.entries(counts)
    .toReversed()
    .toSorted(([, one], [, other]) => other - one);
  return Object.fromEntries(sorted.slice(0, causesMax));
}

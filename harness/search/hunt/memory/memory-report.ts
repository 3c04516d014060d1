import { counted } from '#foundation';
import type { Place } from '#interfaces';
import { familiesOfPair, placeText } from '#nemesis';
import type { SavedCases } from './case-table.ts';
import type { HuntMemory } from './hunt-memory.ts';
import type { TriedExchange } from './seen-exchanges.ts';

/** What a hunt has combined and struck, together with the `earlierRuns` that it went on from. Of functions and lines it lists only the struck ones. */
export type MemoryReport = Readonly<{
  earlierRuns: number;
  pairs: SavedCases;
  places: readonly Readonly<{
    kind: Place['kind'];
    text: string;
    count: number;
    strikes: Readonly<Record<string, number>>;
  }>[];
  /** Absent: the system has only one role. */
  exchanges?: readonly TriedExchange[];
}>;

export function memoryReport({ pairs, places, exchanges }: HuntMemory, earlierRuns: number): MemoryReport {
  return {
    earlierRuns,
    pairs,
    ...(exchanges.save().length > 0 && { exchanges: exchanges.tried }),
    places: places.tried
      .filter(({ place, strikes }) => place.kind === 'call' || Object.keys(strikes).length > 0)
      .map(({ place, count, strikes }) => ({ kind: place.kind, text: placeText(place), count, strikes })),
  };
}

export function memoryLines({ earlierRuns, pairs, places, exchanges = [] }: MemoryReport): readonly string[] {
  const families = new Set(Object.keys(pairs).flatMap((name) => familiesOfPair(name) ?? []));
  const effective = Object.values(pairs).filter((cell) => cell.effective > 0).length;
  const calls = places.filter(({ kind }) => kind === 'call');
  const struck = calls.filter(({ strikes }) => Object.keys(strikes).length > 0).length;
  const others = places.length - calls.length;
  const since = earlierRuns === 0 ? '' : ` (this includes ${counted(earlierRuns, 'run')} of earlier hunts)`;
  return [
    ...exchangeLines(exchanges, since),
    ...(families.size === 0
      ? []
      : [`Of the ${families.size ** 2} ways to combine two kinds of fault, the hunt has tested ${effective}${since}.`]),
    ...(places.length === 0
      ? []
      : [
          `Faults have hit ${struck} of the ${calls.length} points where the program uses the disk, and ${counted(others, 'point')} in code that rarely runs${since}.`,
        ]),
  ];
}

function exchangeLines(exchanges: readonly TriedExchange[], since: string): readonly string[] {
  if (exchanges.length === 0) return [];
  const links = [...new Set(exchanges.map(({ caller, callee }) => `${caller}>${callee}`))].toSorted().join(', ');
  const struck = exchanges.filter(({ strikes }) => strikes > 0).length;
  return [
    `The roles talk over ${links}. Faults have hit the responses to ${struck} of their ${exchanges.length} kinds of request${since}.`,
  ];
}

/**
 * A place has no addresses, but it names functions, and each compiler inlines other ones. So a fault of a stored plan may wait for a place
 * that the local build does not have. It then waits for the same call to the same file, with the most similar stack.
 */

import type { RunPlan } from '#harness/plan';
import type { NamedPlaces, Place } from '#interfaces';
import { isNamed, printPlace, type Schedule } from '#nemesis';

type AnyPlace = Place | NamedPlaces;
type CallPlace = Extract<Place, { kind: 'call' }>;

export type KnownPlaces = Readonly<{
  /** The places that the stored run has reached, in that order. Only the runs of a hunt list them. */
  stored: readonly Place[];
  /** The places that the local runs have reached so far. */
  local: readonly Place[];
  /** Whether a fault has struck there in a local run. */
  hasStruck(place: AnyPlace): boolean;
}>;

/** The plan for the local build. `turn` counts the runs of the plan, and chooses among places that fit equally well. Pure. */
export function withLocalPlaces(plan: RunPlan, known: KnownPlaces, turn: number): RunPlan {
  const replaced = (key: string, value: unknown): unknown => {
    if (key !== 'place') return value;
    const choices = localPlaces(value as AnyPlace, known);
    return choices[turn % choices.length];
  };
  return { ...plan, schedule: JSON.parse(JSON.stringify(plan.schedule), replaced) as Schedule };
}

/** Whether a fault of the plan waits at a place. */
export function hasPlaces({ schedule }: RunPlan): boolean {
  return JSON.stringify(schedule).includes('"place":');
}

function localPlaces(place: AnyPlace, { stored, local, hasStruck }: KnownPlaces): readonly AnyPlace[] {
  if (place.kind === 'line' || place.kind === 'text' || place.kind === 'new-change' || hasStruck(place)) return [place];
  if (place.kind === 'call') return nearestCalls(place, local);
  // The function may be inlined, or the run may not have entered it. Before its first change, the disk is as it was at its entry.
  const kind = place.kind === 'within' ? place.call : undefined;
  const first = calls(stored).find(
    ({ call, stack }) =>
      (kind === undefined ? call !== 'open' && call !== 'read' : call === kind) &&
      stack.some((name) => isNamed(name, place.name)),
  );
  return first === undefined ? [place] : [place, ...nearestCalls(first, local)];
}

function nearestCalls(wanted: CallPlace, local: readonly Place[]): readonly CallPlace[] {
  const alike = calls(local).filter(({ call, files }) => call === wanted.call && files === wanted.files);
  if (alike.length === 0 || alike.some((one) => printPlace(one) === printPlace(wanted))) return [wanted];
  const shared = ({ stack }: CallPlace): number => wanted.stack.filter((name) => stack.includes(name)).length;
  const most = Math.max(...alike.map(shared));
  return [...new Map(alike.filter((one) => shared(one) === most).map((one) => [printPlace(one), one])).values()];
}

function calls(places: readonly Place[]): readonly CallPlace[] {
  return places.filter((place) => place.kind === 'call');
}

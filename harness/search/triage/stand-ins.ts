/**
 * A fault may wait at a place that only the tested build has. The baseline would pass untouched, although the change may only have moved or
 * renamed the place of an old bug. So the baseline gets that fault at its most similar places. Pure.
 */
import { isDeepStrictEqual } from 'node:util';
import type { RunPlan } from '#harness/plan';
import type { NamedPlaces, Place } from '#interfaces';
import { type FaultStep, isNamed, printPlace, withSteps } from '#nemesis';

export type AnyPlace = Place | NamedPlaces;

export type PlacesOfBuilds = Readonly<{
  /** Those that the failing run has reached, and those that any run of the baseline has. */
  now: readonly Place[];
  baseline: readonly Place[];
  /** The functions that only one of the builds has, and those of the tested build with changed or new code. */
  unshared: ReadonlySet<string>;
  changed: ReadonlySet<string>;
}>;

export function isLacking(place: AnyPlace, { baseline, unshared }: PlacesOfBuilds): boolean {
  if ('name' in place) return [...unshared].some((whole) => isNamed(whole, place.name));
  if (place.kind === 'text' || place.kind === 'new-change') return false;
  return !baseline.map(printPlace).includes(printPlace(place));
}

/** The plan with stand-ins for the `lacking` places. `turn` chooses among those that fit equally well. */
export function withStandIns(
  plan: RunPlan,
  lacking: readonly AnyPlace[],
  places: PlacesOfBuilds,
  turn: number,
): RunPlan {
  if (lacking.length === 0) return plan;
  const replaced = (key: string, value: unknown): unknown => {
    const place = key === 'place' ? lacking.find((one) => isDeepStrictEqual(one, value)) : undefined;
    if (place === undefined) return value;
    const entries = 'name' in place ? functionsInstead(places).map((name) => ({ ...place, name })) : [];
    const choices = [...entries.slice(0, 1), ...standInsFor(place, places), ...entries.slice(1)];
    return choices[turn % choices.length] ?? value;
  };
  const withCue = (step: FaultStep): FaultStep => {
    const { cue } = step;
    const names = functionsInstead(places);
    const text = names[turn % names.length];
    const isLost = cue?.on === 'function' && lacking.some((one) => 'name' in one && one.name === cue.text);
    return isLost && text !== undefined ? { ...step, cue: { ...cue, text } } : step;
  };
  const steps = JSON.parse(JSON.stringify(plan.schedule.steps), replaced) as readonly FaultStep[];
  return { ...withSteps(plan, steps.map(withCue)), isEdited: true };
}

/** The code of a new function was in one that is gone, or else in one that has changed. */
function functionsInstead({ unshared, changed }: PlacesOfBuilds): readonly string[] {
  return [...[...unshared].filter((name) => !changed.has(name)), ...[...changed].filter((name) => !unshared.has(name))];
}

function standInsFor(wanted: AnyPlace, { now, baseline, unshared, changed }: PlacesOfBuilds): readonly Place[] {
  const kept = new Set(now.map(printPlace));
  const isGone = (place: Place): boolean => !kept.has(printPlace(place));
  const sharedIn = (one: readonly string[], other: readonly string[]): number =>
    one.filter((word) => other.includes(word)).length / Math.max(1, one.length);
  const readsOnly = (place: AnyPlace): boolean => 'call' in place && (place.call === 'open' || place.call === 'read');
  // Each likeness outweighs all that follow it.
  const likeness = (place: Place): number => {
    if (place.kind === 'line' && wanted.kind === 'line' && isGone(place))
      return 16 * sharedIn(wanted.words.split(' '), place.words.split(' '));
    if (place.kind !== 'call' || readsOnly(place) !== readsOnly(wanted)) return -1;
    const isSameCall = 'call' in wanted && wanted.call === place.call;
    return [
      isSameCall,
      'files' in wanted && wanted.files === place.files,
      place.stack.some((name) => unshared.has(name) || changed.has(name)),
      isGone(place),
      'stack' in wanted ? sharedIn(wanted.stack, place.stack) : 0,
    ].reduce<number>((sum, one) => 2 * sum + Number(one), 0);
  };
  const best = Math.max(0, ...baseline.map(likeness));
  return baseline.filter((place) => likeness(place) === best);
}

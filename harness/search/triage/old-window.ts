/** A change may only widen the window of an old bug. The baseline then passes with the fault at one call, and fails with it at the next. */

import { isDeepStrictEqual } from 'node:util';
import { readHistory } from '#checker';
import { seededRng } from '#foundation';
import { nemesisEvent, type Violation } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import type { CallRule, Place, ReachedPlace } from '#interfaces';
import { type FaultStep, placeFault, placeOutcomes, placeText, withSteps } from '#nemesis';
import type { Failed } from '../explain/experimenter.ts';
import { courseOf, likelySteps } from '../explain/last-step.ts';
import { endingWith, withMuted } from '../lab/edit-plan.ts';
import { readPlaces } from '../lab/reached-places.ts';
import type { Baseline } from './baseline.ts';

type AtCall = Readonly<{ variant: string; rules: readonly CallRule[] }>;
/** `where`: the moment of the fault, as a part of a sentence. */
type Moved = AtCall & Readonly<{ where: string }>;

/** Calls that are further apart belong to different pieces of work. */
const neighbourNs = 100e6;

/** Where the baseline fails in the same way, as a part of a sentence. Null: nowhere nearby, or the last fault of the run was at no call. */
export async function oldWindow(
  found: Failed,
  baseline: Pick<Baseline, 'trial' | 'discard'>,
  isSame: (other: Violation) => boolean,
): Promise<string | null> {
  const { fault, index = 0 } = likelySteps(courseOf(found)).at(-1) ?? {};
  const rule = fault !== undefined && 'rules' in fault ? fault.rules[0] : undefined;
  if (fault === undefined || !('rules' in fault) || rule === undefined) return null;
  const events = (await readHistory(found.files.history)).ops.map(nemesisEvent);
  const [struck] = events.flatMap((one) => (one?.phase === 'probe' && one.window === index ? (one.place ?? []) : []));
  if (rule.place !== undefined && struck?.kind !== 'call') return null;
  // A passing run costs all its steps, so it gets about twice as many as the failure has needed.
  const plan = endingWith(found.plan, 2 * index + 1);
  const moves = acrossCall(fault, rule);
  if (rule.place !== undefined && struck !== undefined) {
    const hasRule = (at: number): boolean =>
      JSON.stringify(plan.schedule.steps[at]).includes(JSON.stringify(rule.place));
    const listing = await baseline.trial(withMuted(plan, hasRule), { listsPlaces: 'calls' });
    moves.push(...atNeighbours(fault, struck, listing?.judged ? readPlaces(listing.judged.files) : []));
    baseline.discard(listing);
  }
  for (const { where, ...moved } of moves) {
    const trial = await baseline.trial(withMoved(plan, fault, moved));
    baseline.discard(trial);
    if (trial?.observed.violations?.some(isSame) === true) return where;
  }
  return null;
}

function acrossCall({ variant }: AtCall, rule: CallRule): Moved[] {
  if (!rule.outcome.startsWith('halt-')) return [];
  const [from, to] = rule.outcome === 'halt-after' ? (['after', 'before'] as const) : (['before', 'after'] as const);
  const rules = [{ ...rule, outcome: `halt-${to}` } as const];
  return [{ variant: variant.replace(from, to), rules, where: `just ${to} that call` }];
}

/** A crash comes after the next call that changes the disk, and before the one before it. Other faults hit these two calls. */
function atNeighbours({ variant }: AtCall, own: Place, reached: readonly ReachedPlace[]): readonly Moved[] {
  const times = reached.find(({ place }) => isDeepStrictEqual(place, own))?.occurrences ?? [];
  const near = reached
    .filter(({ place }) => place.kind === 'call' && !['open', 'read'].includes(place.call))
    .flatMap(({ place, occurrences }) =>
      occurrences.flatMap(({ node, atNs }) =>
        times.flatMap((time) => (time.node === node ? { place, gapNs: atNs - time.atNs } : [])),
      ),
    )
    .filter(({ place, gapNs }) => !isDeepStrictEqual(place, own) && Math.abs(gapNs) <= neighbourNs)
    .toSorted((one, other) => Math.abs(one.gapNs) - Math.abs(other.gapNs));
  return (['after', 'before'] as const).flatMap((side) => {
    const { place } = near.find(({ gapNs }) => gapNs > 0 === (side === 'after')) ?? {};
    const wanted = variant.replace(/before|after/, side);
    const { outcome } = (place && placeOutcomes(place).find((one) => one.outcome === wanted)) ?? {};
    const made = place && outcome && placeFault(place, outcome, [], seededRng(1));
    if (made?.on !== 'nodes' || !('rules' in made.fault) || place === undefined) return [];
    const where = `${wanted.endsWith(side) ? `just ${side}` : 'at'} the ${placeText(place)}`;
    return { variant: wanted, rules: made.fault.rules, ...(made.fault.keepsNames && { keepsNames: true }), where };
  });
}

/** The plan may repeat the fault, so each of its steps is moved. */
function withMoved(plan: RunPlan, { rules }: AtCall, moved: AtCall): RunPlan {
  const replaced = (_key: string, value: Partial<AtCall> | null): unknown =>
    isDeepStrictEqual(value?.rules, rules) ? { ...value, ...moved } : value;
  const steps = JSON.parse(JSON.stringify(plan.schedule.steps), replaced) as readonly FaultStep[];
  return { ...withSteps(plan, steps), isEdited: true };
}

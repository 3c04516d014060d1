import { invariant } from '#foundation';
import type { CallKind, NamedPlaces, Place, PlaceRule, Rng, WindowFault } from '#interfaces';
import type { SinglePlan } from './fault-plan.ts';
import type { FaultEnding } from './faults/fault-type.ts';

type Outcome = Readonly<{
  kind: 'crash' | 'error' | 'delay';
  does: PlaceRule['outcome'];
  ending?: FaultEnding;
  isOnce?: true;
}>;

/** An error lasts until the heal, unless it comes only `once`. In a `stall`, the thread waits until the heal while the others run. */
export type PlaceOutcome =
  | `${'crash' | 'power'}-${'before' | 'after'}`
  | `${'eio' | 'enospc'}${'' | '-once'}`
  | 'stall';

const outcomes: Readonly<Record<PlaceOutcome, Outcome>> = {
  'crash-before': { kind: 'crash', does: 'halt-before', ending: 'kill' },
  'crash-after': { kind: 'crash', does: 'halt-after', ending: 'kill' },
  'power-before': { kind: 'crash', does: 'halt-before', ending: 'power' },
  'power-after': { kind: 'crash', does: 'halt-after', ending: 'power' },
  eio: { kind: 'error', does: 'EIO' },
  'eio-once': { kind: 'error', does: 'EIO', isOnce: true },
  enospc: { kind: 'error', does: 'ENOSPC' },
  'enospc-once': { kind: 'error', does: 'ENOSPC', isOnce: true },
  stall: { kind: 'delay', does: 'run', isOnce: true },
};

/** Longer than any fault. */
const stallMs = 3_600_000;

/**
 * The plan of a fault that waits on `nodes`, and strikes the first of them that reaches the place. It lets `nth - 1` occurrences pass.
 * `files` limits the calls `within` a function (default: every file).
 */
export function placeFault(
  place: Place | NamedPlaces,
  outcome: PlaceOutcome,
  nodes: readonly string[],
  rng: Rng,
  { nth = 1, files = null }: Partial<Pick<PlaceRule, 'nth' | 'files'>> = {},
): SinglePlan {
  const { kind, does, ending = null, isOnce } = outcomes[outcome];
  const isAllowed = placeOutcomes(place).some((allowed) => allowed.outcome === outcome);
  invariant(isAllowed, 'a place allows the outcome of its fault', { place, outcome });
  const call: CallKind =
    'call' in place && (place.call === 'sync' || place.call === 'rename' || place.call === 'read')
      ? place.call
      : 'write';
  const delayMs = outcome === 'stall' ? stallMs : 0;
  const rule = { call, files, nth, delayMs, outcome: does, place, ...(isOnce && { isOnce }) };
  // Just after a change of a name, losing it is the same as a crash before it.
  const hasNewName =
    does === 'halt-after' &&
    (place.kind === 'new-change' || (place.kind === 'call' && ['rename', 'create', 'unlink'].includes(place.call)));
  const keepsNames = ending === 'power' && (hasNewName || rng.fraction() < 1 / 2);
  const variant: string = outcome;
  const trouble = { variant, rules: [rule], ending, keepsNames, nodes };
  return { on: 'nodes', target: null, fault: { kind, ...trouble } };
}

/** The outcomes that a place allows. `needs`: the entry of `--nemesis` that asks for it. */
export function placeOutcomes(
  place: Place | NamedPlaces,
): readonly Readonly<{ outcome: PlaceOutcome; needs: 'crash' | 'crash+power' | 'error' | 'delay' }>[] {
  const isAllowed = ({ does }: Outcome): boolean => {
    if (does === 'run') return true;
    if (place.kind === 'function' || place.kind === 'entry') return does === 'halt-before';
    if (place.kind === 'line' || place.kind === 'text') return does === 'halt-after';
    if (place.kind === 'call' && (place.call === 'open' || place.call === 'read')) return does === 'EIO';
    return does !== 'ENOSPC' || place.kind !== 'call' || !['unlink', 'truncate'].includes(place.call);
  };
  return Object.keys(outcomes)
    .filter(isPlaceOutcome)
    .filter((outcome) => isAllowed(outcomes[outcome]))
    .map((outcome) => {
      const { kind, ending } = outcomes[outcome];
      return { outcome, needs: ending === 'power' ? 'crash+power' : kind };
    });
}

export function isPlaceOutcome(word: string): word is PlaceOutcome {
  return Object.hasOwn(outcomes, word);
}

/** The rule of a fault at a place; null: it is another fault. */
export function placeRuleOf(fault: WindowFault): PlaceRule | null {
  const rule = 'rules' in fault ? fault.rules[0] : undefined;
  return rule?.place === undefined ? null : { ...rule, place: rule.place };
}

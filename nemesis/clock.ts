import { assertNever } from '#foundation';
import type { ClockMode, ClockSkew, Fault, Rng } from '#ports';
import { FaultPlanError } from './fault-plan-error.ts';

/** Clock faults: a jump ahead, a jump back, fast alternation between two offsets, a wrong speed. */
export type ClockVariant = 'bump' | 'back' | 'strobe' | 'rate';

/** The clock mode in which nodes must be started for each variant. */
export const clockVariantModes: Readonly<Record<ClockVariant, ClockMode>> = {
  bump: 'wall',
  back: 'wall',
  strobe: 'wall',
  rate: 'rate',
};

/** All variants, in the order of the table. */
export const clockVariants: readonly ClockVariant[] = Object.keys(clockVariantModes).filter(isClockVariant);

export function isClockVariant(word: string): word is ClockVariant {
  return Object.hasOwn(clockVariantModes, word);
}

/** The part of a `--nemesis` entry that determines the clock mode. */
type ClockSpec = Readonly<{ kind: string; text: string; variants: readonly string[] | null }>;

/**
 * The clock mode of the nodes in a run with these faults: the requested one, else the one that the variants need, else
 * `wall`. null: there are no clock faults.
 * @throws FaultPlanError if the variants need different modes, or a mode other than the requested one
 */
export function clockModeFor(specs: readonly ClockSpec[], asked: ClockMode | null): ClockMode | null {
  const ofClocks = specs.filter(({ kind }) => kind === 'clock');
  if (ofClocks.length === 0) {
    if (asked === null) return null;
    throw new FaultPlanError(`a clock mode needs a clock fault; add "clock" or leave out the mode.`);
  }
  const wanted = ofClocks.flatMap(({ text, variants }) =>
    (variants ?? []).filter(isClockVariant).map((variant) => ({ text, mode: clockVariantModes[variant] })),
  );
  const mode = asked ?? wanted[0]?.mode ?? 'wall';
  const misfit = wanted.find((spec) => spec.mode !== mode);
  if (misfit === undefined) return mode;
  throw new FaultPlanError(
    `"${misfit.text}" needs clock mode ${misfit.mode}, but the rest of the run uses mode ${mode}: ` +
      `bump, back and strobe can be combined (wall), rate cannot.`,
  );
}

/** Draws the clock change for one node. */
export function drawClockSkew(variant: ClockVariant, rng: Rng): ClockSkew {
  switch (variant) {
    case 'bump':
      return { kind: 'jump', offsetMs: drawJumpMs(rng) };
    case 'back':
      return { kind: 'jump', offsetMs: -drawJumpMs(rng) };
    case 'strobe':
      return { kind: 'strobe', offsetsMs: [-drawJumpMs(rng), drawJumpMs(rng)], everyMs: rng.int(50, 150) };
    case 'rate':
      return { kind: 'rate', rate: (1000 + rng.pick([-1, 1]) * rng.int(perMilleMin, perMilleMax)) / 1000 };
    default:
      return assertNever(variant);
  }
}

/** A clock fault that applies the drawn change to each node. */
export function clockFault(variant: ClockVariant, skews: Readonly<Record<string, ClockSkew>>): Fault {
  return { kind: 'clock', variant, skews };
}

const jumpMinMs = 200;
const jumpMaxMs = 60_000;
/** A smaller change of speed could not be distinguished from a slow answer within a window. */
const perMilleMin = 40;
const perMilleMax = 100;

/** Draws from a logarithmic scale, so that small jumps are as likely as large ones. */
function drawJumpMs(rng: Rng): number {
  return Math.round(jumpMinMs * (jumpMaxMs / jumpMinMs) ** rng.fraction());
}

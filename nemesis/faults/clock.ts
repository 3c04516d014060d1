import { assertNever } from '#foundation';
import type { ClockMode, ClockSkew, Rng } from '#interfaces';
import { FaultPlanError } from '../fault-plan-error.ts';
import { drawVictims, printTarget, type Target } from '../target.ts';
import type { FaultType, OnNodes } from './fault-type.ts';
import { logarithmic } from './link.ts';
import { targetDeck, targetsOf, variantsOf } from './target-deck.ts';

type WrongClocks = Readonly<{ kind: 'clock'; variant: string; skews: Readonly<Record<string, ClockSkew>> }>;
type OnLeader = Readonly<{ on: 'leader'; kind: 'clock'; variant: ClockVariant; skew: ClockSkew }>;

/** Clock faults: a jump ahead, a jump back, fast alternation between two offsets, a wrong speed. */
export type ClockVariant = 'bump' | 'back' | 'strobe' | 'rate';

/** The clock mode in which nodes must be started for each variant. */
const clockVariantModes: Readonly<Record<ClockVariant, ClockMode>> = {
  bump: 'wall',
  back: 'wall',
  strobe: 'wall',
  rate: 'rate',
};

const variants = Object.keys(clockVariantModes).filter(isClockVariant);

/** Sets the clocks of nodes wrong. Only the variants of the run's clock mode are drawn. */
export const clock: FaultType<WrongClocks, OnLeader> = {
  meaning: {
    bump: 'The wall clock of the node jumps ahead by 0.2 to 60 s.',
    back: 'The wall clock jumps back by 0.2 to 60 s.',
    strobe: 'The wall clock switches quickly between two such times, one ahead and one behind.',
    rate: 'All clocks of the node run at 0.9 to 1.1 times their speed.',
  },
  variants,
  needs: ['clock'],
  hits: 'nodes',
  traits: { isDense: true, sort: 'slowing', uses: ['clock'], skipsReadBack: true },
  deck: (entry, cluster, rng) => {
    const targets = targetsOf(entry, ['one', 'minority', 'leader', 'majority', 'all'], cluster);
    const cards = variantsOf(entry, variants)
      .filter((variant) => clockVariantModes[variant] === cluster.clockMode)
      .flatMap((variant) =>
        targets.map((target) => ({ target, draw: (random: Rng) => drawn(variant, target, cluster.nodes, random) })),
      );
    return targetDeck(cards, cluster, rng);
  },
  onLeader: ({ kind, variant, skew }, leader) => ({ kind, variant, skews: { [leader]: skew } }),
  describe: ({ variant, skews }) => {
    const changes = Object.entries(skews).map(([node, skew]) => ({ node, ...skewText(skew) }));
    return {
      text: `clock ${variant} ${Object.keys(skews).join(', ')}`,
      targets: changes.map(({ node, short }) => `${node}${short}`).join(' '),
      lanes: [{ nodes: Object.keys(skews), words: `clock: ${variant}` }],
      lines: changes.map(({ node, long }) => ({ nodes: [node], words: `clock ${long}` })),
    };
  },
  effect: () => ({}), // quorums do not depend on the time
};

function isClockVariant(word: string): word is ClockVariant {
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
  const wanted = ofClocks.flatMap(({ text, variants: named }) =>
    (named ?? []).filter(isClockVariant).map((variant) => ({ text, mode: clockVariantModes[variant] })),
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
  const drawJumpMs = (): number => logarithmic(rng, jumpMinMs, jumpMaxMs);
  switch (variant) {
    case 'bump':
      return { kind: 'jump', offsetMs: drawJumpMs() };
    case 'back':
      return { kind: 'jump', offsetMs: -drawJumpMs() };
    case 'strobe':
      return { kind: 'strobe', offsetsMs: [-drawJumpMs(), drawJumpMs()], everyMs: rng.int(50, 150) };
    case 'rate':
      return { kind: 'rate', rate: (1000 + rng.pick([-1, 1]) * rng.int(perMilleMin, perMilleMax)) / 1000 };
    default:
      return assertNever(variant);
  }
}

function drawn(
  variant: ClockVariant,
  target: Target,
  nodes: readonly string[],
  rng: Rng,
): OnNodes<WrongClocks> | OnLeader {
  const victims = drawVictims(target, nodes, rng);
  if (victims === 'leader') return { on: 'leader', kind: 'clock', variant, skew: drawClockSkew(variant, rng) };
  const skews = Object.fromEntries(victims.map((node) => [node, drawClockSkew(variant, rng)]));
  return { on: 'nodes', target: printTarget(target), fault: { kind: 'clock', variant, skews } };
}

/** `short`: for example `+3.2s`, `-0.5s/+2s` or `x1.04`. */
function skewText(skew: ClockSkew): Readonly<{ short: string; long: string }> {
  const seconds = (offsetMs: number): string => `${offsetMs < 0 ? '-' : '+'}${Math.abs(offsetMs) / 1000}s`;
  if (skew.kind === 'jump') return { short: seconds(skew.offsetMs), long: `is off by ${skew.offsetMs} ms` };
  if (skew.kind === 'rate') return { short: `x${skew.rate}`, long: `runs at ${skew.rate}` };
  const long = `offset alternates between ${skew.offsetsMs.join(' ms and ')} ms every ${skew.everyMs} ms`;
  return { short: skew.offsetsMs.map(seconds).join('/'), long };
}

const jumpMinMs = 200;
const jumpMaxMs = 60_000;
/** A smaller change of speed could not be distinguished from a slow answer within a window. */
const perMilleMin = 40;
const perMilleMax = 100;

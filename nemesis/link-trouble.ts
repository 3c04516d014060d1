import type { LinkTrouble, Rng } from '#ports';

const draws = {
  /** Much longer than a local network takes, and sometimes longer than an election timeout. */
  delay: (rng: Rng): LinkTrouble => {
    const delayMs = logarithmic(rng, 10, 400);
    return { delayMs, jitterMs: Math.round(delayMs / 2) };
  },
  loss: (rng: Rng): LinkTrouble => ({ lost: rng.int(5, 60) / 100 }),
  duplicate: (rng: Rng): LinkTrouble => ({ repeated: rng.int(10, 80) / 100 }),
  reorder: (rng: Rng): LinkTrouble => ({ reordered: rng.int(10, 80) / 100 }),
  slow: (rng: Rng): LinkTrouble => ({ bytesPerSecond: logarithmic(rng, 5_000, 100_000) }),
  flap: (rng: Rng): LinkTrouble => ({ flapMs: logarithmic(rng, 50, 700) }),
} as const;

export type LinkVariant = keyof typeof draws;

/** The variants of link faults, in the order of the table. */
export const linkVariants: readonly LinkVariant[] = Object.keys(draws).filter(isLinkVariant);

export function isLinkVariant(word: string): word is LinkVariant {
  return Object.hasOwn(draws, word);
}

/** Draws the severity of a link fault. */
export function drawLinkTrouble(variant: LinkVariant, rng: Rng): LinkTrouble {
  return draws[variant](rng);
}

/** Draws from a logarithmic scale, so that small values are as likely as large ones. */
function logarithmic(rng: Rng, min: number, max: number): number {
  return Math.round(min * (max / min) ** rng.fraction());
}

import type { Capability } from '#interfaces';
import { faultSource, namedFaults } from './fault-kinds.ts';

/** The entries of `--nemesis` for one kind of fault. `whole`: the entry for all its variants; null: some must not be drawn. */
export type SurvivedFault = Readonly<{ whole: string | null; variants: readonly string[] }>;

/** The kinds of faults that a correct system with these capabilities has to survive. `without`: kinds, or `KIND:VARIANT`. */
export function survivedFaults(can: ReadonlySet<Capability>, without: readonly string[]): readonly SurvivedFault[] {
  return namedFaults.flatMap(({ word, kind }) => {
    const source = faultSource(kind);
    if (without.includes(word) || !source.needs.every((need) => can.has(need))) return [];
    const shorthands = Object.entries(source.shorthands ?? {}).filter(([name]) => without.includes(`${word}:${name}`));
    const isSurvived = (variant: string): boolean => {
      if (without.includes(`${word}:${variant}`) || shorthands.some(([, all]) => all.includes(variant))) return false;
      const risk = source.risk?.(variant) ?? null;
      return risk === null || (risk === 'memory' && can.has('persistence'));
    };
    if (source.variants.length === 0) return isSurvived('') ? [{ whole: word, variants: [] }] : [];
    const variants = source.variants.filter(isSurvived).map((variant) => `${word}:${variant}`);
    return variants.length === 0 ? [] : [{ whole: variants.length === source.variants.length ? word : null, variants }];
  });
}

import type { Rng } from '#foundation';
import { isNamed } from '#nemesis';
import { functionOfSite, type HoldLimits, SITE } from './site-list.ts';

export const syncTraits: number = SITE.beforeSync | SITE.afterSync | SITE.afterUnlock;

/** Few kinds of site give each site more holds, but some races have no synchronization and no store in their window. */
const mixes: readonly number[] = [
  syncTraits,
  syncTraits | SITE.store,
  syncTraits | SITE.store,
  syncTraits | SITE.store | SITE.afterCall,
  syncTraits | SITE.store | SITE.load | SITE.afterCall,
];

/** Chooses the sites of one run. */
export class SiteChoice {
  /** Whether the plan names the sites. */
  readonly isFocused: boolean;
  /** A site needs one of these. */
  readonly traits: number;
  /** The functions that the plan names, and that no code has had so far. */
  readonly missing: Set<string>;
  readonly #limits: HoldLimits;

  constructor(limits: HoldLimits, rng: Rng) {
    this.#limits = limits;
    this.missing = new Set(limits.only?.filter((site) => site === functionOfSite(site)));
    this.isFocused = limits.only !== undefined;
    this.traits = this.isFocused ? -1 : rng.pick(mixes);
  }

  /** The test for the numbers of the sites of one function. */
  inFunction(name: string, build: string): (number: number) => boolean {
    const { only, without = [] } = this.#limits;
    const isMeant = (site: string): boolean => isNamed(name, functionOfSite(site));
    const named = only?.filter(isMeant);
    for (const site of named ?? []) this.missing.delete(site);
    if (without.some(isMeant)) return () => false;
    if (named === undefined || named.some((site) => !site.includes(`@${build}:`))) return () => true;
    return (number) => named.length > 0 && named.includes(siteName(name, build, number));
  }
}

export function siteName(name: string, build: string, number: number): string {
  return `${name}@${build}:${number}`;
}

/** The sites of one kind and file form a group. */
export function kindOf(traits: number): number {
  return [SITE.afterUnlock, syncTraits, SITE.store].find((some) => (traits & some) !== 0) ?? 0;
}

import { shortName } from '#nemesis';
import { functionOfSite } from '#simulator';
import type { RunPlan } from './run-plan.ts';

/** The functions of these sites, by names that a rebuild keeps. A stripped program has only addresses, so it gets `all`. */
export function heldFunctions(sites: 'all' | readonly string[]): 'all' | readonly string[] {
  if (sites === 'all') return sites;
  const names = [...new Set(sites.map(functionOfSite))];
  return names.some((name) => name.startsWith('0x')) ? 'all' : names;
}

/** The plan for other builds and seeds. A site fits only one build, and the number of the last hold only one run. */
export function withPortableHolds(plan: RunPlan): RunPlan {
  const { races, holds, ...rest } = plan;
  if (typeof races !== 'object' && holds?.most === undefined) return plan;
  return {
    ...rest,
    ...(races !== undefined && { races: heldFunctions(races) }),
    ...(holds?.without !== undefined && { holds: { without: holds.without } }),
    isEdited: true,
  };
}

/** Such as `thread delays in put`. */
export function holdsText(sites: 'all' | readonly string[]): string {
  const names = sites === 'all' ? ['all functions'] : new Set(sites.map((site) => shortName(functionOfSite(site))));
  return `thread delays in ${[...names].join(', ')}`;
}

import { suggestion } from '#foundation';
import { FaultPlanError } from '../fault-plan-error.ts';
import type { SingleSpec } from '../fault-spec.ts';
import { familyOf } from './families.ts';
import { scriptedNames } from './scripted.ts';

/** The word for any of the episodes that have a name. */
export const anyScripted = 'scripted';

/** An entry of `--episodes`. `name`: of a scripted episode, or a pair such as `pause>transfer`. */
export type EpisodeEntry = Readonly<{ name: string }>;

export function pairName(first: string, second: string): string {
  return `${first}>${second}`;
}

/** The two families of a pair; null: the episode is scripted. */
export function familiesOfPair(name: string): readonly string[] | null {
  return name.includes('>') ? name.split('>') : null;
}

export function printEpisodes(entries: readonly EpisodeEntry[]): string {
  return entries.map(({ name }) => name).join(',');
}

/** `specs`: the faults of the run. @throws FaultPlanError */
export function parseEpisodes(text: string, specs: readonly SingleSpec[]): readonly EpisodeEntry[] {
  const scripted = [anyScripted, ...scriptedNames];
  const families = [...new Set(specs.map((spec) => familyOf(spec.text)))];
  return text.split(',').map((entry) => {
    const name = entry.trim();
    const pair = familiesOfPair(name);
    if (pair === null && !scripted.includes(name))
      throw new FaultPlanError(
        `"${name}" is neither a pair, such as pause>down, nor an episode; ${suggestion(name, scripted)}`,
      );
    if (pair !== null && pair.length !== 2) throw new FaultPlanError(`"${name}": a pair has two steps.`);
    const missing = pair?.find((family) => !families.includes(family));
    if (missing !== undefined)
      throw new FaultPlanError(`"${name}": --nemesis has no "${missing}"; ${suggestion(missing, families)}`);
    return { name };
  });
}

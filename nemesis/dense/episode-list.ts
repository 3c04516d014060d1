import { suggestion } from '#foundation';
import type { Place } from '#interfaces';
import { faultSource } from '../fault-kinds.ts';
import { faultName } from '../fault-plan.ts';
import { FaultPlanError } from '../fault-plan-error.ts';
import type { SingleSpec } from '../fault-spec.ts';
import { parsePlace, placeText, printPlace } from '../place.ts';
import { type PlaceOutcome, placeOutcomes } from '../place-fault.ts';
import { isScripted, scriptedNames } from './episodes.ts';
import { familyOf, laggingFamily } from './families.ts';
import { caseOf } from './fault-cases.ts';
import { isSequel, type Sequel } from './sequels.ts';
import { faultOfFailure, type ServiceFailure, serviceAimOf } from './service-failures.ts';

/** The word for any of the episodes that have a name. */
export const anyScripted = 'scripted';

/** The last entry of a list whose episodes come only once. Without it they repeat until the time limit. */
export const endName = 'end';

/** An entry that leaves the cluster alone for a while, so that the next fault does not repair what the last one has left. */
export const restName = 'rest';

/**
 * An entry of `--episodes`. `name`: of a scripted episode, a pair such as `pause>transfer`, a case such as `follower:pause`, or `single:pause`. With an `aim` it comes once for each
 * outcome, and meanwhile that fault waits at the place. The text is `NAME@OUTCOME+OUTCOME@PLACE`.
 */
export type EpisodeEntry = Readonly<{
  name: string;
  aim?: Readonly<{ place: Place; outcomes: readonly (PlaceOutcome | Sequel)[] }>;
}>;

/** The episode that has only one fault, of the kind with this name. */
export function singleName(fault: string): string {
  return `single:${fault}`;
}

/** The fault of such an episode; null: it is another one. */
export function faultOfSingle(name: string): string | null {
  return /^single:(.*)/.exec(name)?.[1] ?? null;
}

/** The episode that crashes a node in its first start, after each change to its disk. `first-start:N` begins at the Nth change. */
export const firstStartName = 'first-start';

/** The change at which such an episode begins; null: it is another one. */
export function firstChangeOf(name: string): number | null {
  const found = /^first-start(?::([1-9]\d{0,5}))?$/.exec(name);
  return found === null ? null : Number(found[1] ?? 1);
}

export function pairName(first: string, second: string): string {
  return `${first}>${second}`;
}

/** The two families of a pair; null: the episode is scripted. */
export function familiesOfPair(name: string): readonly string[] | null {
  return name.includes('>') ? name.split('>') : null;
}

export function printEpisodes(entries: readonly EpisodeEntry[]): string {
  return entries
    .map(({ name, aim }) =>
      aim === undefined ? name : [name, aim.outcomes.join('+'), printPlace(aim.place)].join('@'),
    )
    .join(',');
}

/** Reads `--episodes`. `specs`: the faults of the run; null: any are allowed. @throws FaultPlanError */
export function parseEpisodes(text: string, specs: readonly SingleSpec[] | null): readonly EpisodeEntry[] {
  const scripted = [anyScripted, ...scriptedNames, firstStartName];
  const families = [...new Set(specs?.map((spec) => familyOf(faultName(spec))))];
  return text.split(',').map((entry, index, all) => {
    const [name = '', outcomes, place = ''] = entry.trim().split('@');
    if (name === endName) {
      if (index > 0 && index === all.length - 1 && outcomes === undefined) return { name };
      throw new FaultPlanError(`"${endName}" comes last, after the fault sequences, as in chase,${endName}.`);
    }
    if (name === restName || firstChangeOf(name) !== null) {
      if (outcomes !== undefined) throw new FaultPlanError(`"${name}" takes no failpoint.`);
      return { name };
    }
    const pair = familiesOfPair(name);
    const service = serviceAimOf(name);
    const single = service === null ? faultOfSingle(name) : faultOfFailure(service.failure).name;
    if (single !== null && specs?.map(faultName).includes(single) === false)
      throw new FaultPlanError(`"${name}": --nemesis has no "${single}"; ${suggestion(single, specs.map(faultName))}`);
    if (service !== null && specs !== null) refuseUnnamed(name, service.failure, specs);
    const { fault } = caseOf(name) ?? {};
    const texts = specs?.map((spec) => spec.text);
    if (fault !== undefined && texts?.includes(fault) === false)
      throw new FaultPlanError(`"${name}": --nemesis has no entry "${fault}"; add it.`);
    if (pair === null && single === null && fault === undefined && name !== anyScripted && !isScripted(name))
      throw new FaultPlanError(
        `"${name}" is neither a pair, such as pause>down, nor a fault sequence; ${suggestion(name, scripted)}`,
      );
    if (pair !== null && pair.length !== 2) throw new FaultPlanError(`"${name}": a pair has two steps.`);
    const missing = pair
      ?.slice(Number(pair[0] === laggingFamily))
      .find((family) => specs !== null && !families.includes(family));
    if (missing !== undefined)
      throw new FaultPlanError(`"${name}": --nemesis has no "${missing}"; ${suggestion(missing, families)}`);
    return outcomes === undefined ? { name } : { name, aim: parseAim(outcomes, place, specs) };
  });
}

/** Whether these entries of `--nemesis` allow an outcome that `needs` one. A stall at a place is a `delay`, but `stall` allows it too. */
export function allowsOutcome(entries: readonly string[], needs: string): boolean {
  return entries.includes(needs) || (needs === 'delay' && entries.includes('stall'));
}

/** Only an entry of `--nemesis` is checked for what its variant needs. @throws FaultPlanError */
function refuseUnnamed(episode: string, failure: ServiceFailure, specs: readonly SingleSpec[]): void {
  const { name, variant = '' } = faultOfFailure(failure);
  const own = specs.filter((spec) => faultName(spec) === name);
  const hasNeeds = own.some(({ kind }) => faultSource(kind).variantNeeds?.[variant] !== undefined);
  if (hasNeeds && !own.some(({ variants }) => variants?.includes(variant)))
    throw new FaultPlanError(`"${episode}": --nemesis has no "${name}:${variant}"; add it.`);
}

function parseAim(words: string, text: string, specs: readonly SingleSpec[] | null): NonNullable<EpisodeEntry['aim']> {
  const place = parsePlace(text);
  if (place === null)
    throw new FaultPlanError(`"${text}" is not a failpoint; copy the whole list from the report of the hunt.`);
  const entries = specs?.map((spec) => spec.text);
  const outcomes = words.split('+').map((word) => {
    if (place.kind === 'function' && isSequel(word)) return word;
    const all = placeOutcomes(place);
    const found = all.find(({ outcome }) => outcome === word);
    if (found === undefined)
      throw new FaultPlanError(
        `"${word}" cannot happen at ${placeText(place)}; ${suggestion(
          word,
          all.map(({ outcome }) => outcome),
        )}`,
      );
    if (entries !== undefined && !allowsOutcome(entries, found.needs))
      throw new FaultPlanError(`"${word}" needs ${found.needs} in --nemesis.`);
    return found.outcome;
  });
  return { place, outcomes };
}

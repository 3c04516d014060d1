import type { Place, Rng } from '#interfaces';
import {
  allowsOutcome,
  anyScripted,
  type EpisodeEntry,
  familiesOfPair,
  familyOf,
  faultOfSingle,
  hasActions,
  laggingFamily,
  pairName,
  placeOutcomes,
  policy,
  printPlace,
  sequels,
  singleName,
  sortOfFamily,
  weightOfPair,
} from '#nemesis';
import type { ChangeTable, Spot } from '../memory/change-table.ts';
import type { NextRun } from '../memory/choose-episodes.ts';
import { weightedPick } from '../memory/weighted-pick.ts';

export type AimedRun = Pick<NextRun, 'names' | 'entries' | 'isAlone' | 'rng'>;

type Aim = NonNullable<EpisodeEntry['aim']>;

const { episodes: count, faultFirstFactor, callRounds } = policy.change;

/** In these episodes, the cluster has to elect and to serve with nodes that were just away. */
const demanding: readonly string[] = ['diverge', 'relay', 'chase', 'witness'];

/** Chooses the episodes of the runs that aim at the change. Each kind of run prefers what it has tried least. Pure. */
export class AimedEpisodes {
  readonly #table: ChangeTable;
  /** How often each episode was drawn, and each outcome at each place. */
  readonly #drawn = new Map<string, number>();

  constructor(table: ChangeTable) {
    this.#table = table;
  }

  /** Different episodes, to learn which of them reach the change. Faults that only slow something down rarely run code of their own. */
  scouting({ names, isAlone }: AimedRun): readonly EpisodeEntry[] {
    const actions = names.filter((name) => hasActions([familyOf(name)]));
    const all = [
      ...(isAlone ? [] : ['catch-up']),
      ...[...actions, ...names.filter((name) => name === 'stop' || name === 'error')].map(singleName),
      'outages',
      ...(isAlone ? [] : ['deposed']),
      ...(isAlone ? [] : actions.map((name) => pairName(laggingFamily, familyOf(name)))),
      ...(isAlone ? [] : ['relay', 'diverge']),
      ...names.filter((name) => name === 'connection' || isAlone).map(singleName),
    ];
    const chosen = [...new Set(all)]
      .toSorted((one, other) => this.#timesOf(one) - this.#timesOf(other))
      .slice(0, policy.change.scouted);
    for (const name of chosen) this.#note(name);
    return chosen.map((name) => ({ name }));
  }

  /** The episodes that reach a line, each alone or together with another family of faults. Chance rarely stages the hard cases, so those have fixed turns. */
  mixed(line: Spot, run: AimedRun): readonly EpisodeEntry[] {
    return Array.from({ length: count }, (_, at) => {
      const lead = this.#leadTo(line, run);
      const own = familyOfLead(lead);
      const isOfRemoval = own === undefined || sortOfFamily(own) === 'removing';
      if (isOfRemoval && !run.isAlone && at % 3 !== 2) return { name: this.#leastDrawn(demanding, '', run.rng) };
      if (!isOfRemoval && !run.isAlone && at % 3 === 0) return { name: pairName(laggingFamily, own) };
      return { name: own === undefined ? lead : (this.#pairWith(own, run) ?? lead) };
    });
  }

  /** The episodes that reach a line, with a fault just after its function or at the entry. */
  around(line: Spot, run: AimedRun): readonly EpisodeEntry[] {
    return Array.from({ length: count - 1 }, (_, at) => {
      const place = run.rng.pick(line.places);
      const atEntry = at === 0 ? outcomesAt(place, run) : [];
      return { name: this.#leadTo(line, run), aim: this.#aim(place, atEntry.length > 0 ? atEntry : sequels, run.rng) };
    });
  }

  /** The call that is most in need of a fault. Undefined: each call has had those that the run allows. */
  nextCall(run: AimedRun): Spot | undefined {
    const debtOf = ({ places, weight }: Spot): number => {
      const decides = places.some(
        (place) => place.kind === 'call' && policy.places.firstCalls.some((call) => call === place.call),
      );
      return (this.#timesOf(places.map(printPlace).join()) + (decides ? 1 : 2)) / weight;
    };
    const calls = [...this.#table.calls.values()].filter(({ places, weight }) =>
      places.some((place) => this.#timesOf(printPlace(place)) < callRounds * weight * outcomesAt(place, run).length),
    );
    return run.rng.shuffled(calls).toSorted((one, other) => debtOf(one) - debtOf(other))[0];
  }

  /** A fault at each of the next calls, with an episode that leads there. */
  atCalls(run: AimedRun): readonly EpisodeEntry[] {
    return Array.from({ length: count - 1 }).flatMap(() => {
      const call = this.nextCall(run);
      if (call === undefined) return [];
      return call.places.map((place) => ({
        name: this.#leadTo(call, run),
        aim: this.#aim(place, outcomesAt(place, run), run.rng),
      }));
    });
  }

  #pairWith(own: string, { names, rng }: AimedRun): string | undefined {
    const pairs = [...new Set(names.map(familyOf))].flatMap((other) =>
      [pairName(other, own), pairName(own, other)].map((pair, at) => {
        const weight = weightOfPair(own, other) * (at === 0 ? faultFirstFactor : 1);
        return [pair, weight / (1 + this.#timesOf(pair))] as const;
      }),
    );
    const name = weightedPick(pairs, rng);
    if (name !== undefined) this.#note(name);
    return name;
  }

  #aim(place: Place, outcomes: Aim['outcomes'], rng: Rng): Aim {
    this.#note(printPlace(place));
    return { place, outcomes: [this.#leastDrawn(outcomes, printPlace(place), rng)] };
  }

  /** Each `context` has its own counts. */
  #leastDrawn<Word extends string>(words: readonly Word[], context: string, rng: Rng): Word {
    const timesOf = (word: Word): number => this.#timesOf(`${word}@${context}`);
    const least = Math.min(...words.map(timesOf));
    const chosen = rng.pick(words.filter((word) => timesOf(word) === least));
    this.#note(`${chosen}@${context}`);
    return chosen;
  }

  #leadTo(spot: Spot, { names, rng }: AimedRun): string {
    const isPossible = (episode: string): boolean => {
      const single = faultOfSingle(episode);
      return single === null
        ? (familiesOfPair(episode) ?? []).every((one) => [laggingFamily, ...names.map(familyOf)].includes(one))
        : names.includes(single);
    };
    return this.#table.chooseLead(spot, isPossible, rng) ?? anyScripted;
  }

  #timesOf(key: string): number {
    return this.#drawn.get(key) ?? 0;
  }

  #note(key: string): void {
    this.#drawn.set(key, this.#timesOf(key) + 1);
  }
}

/** The family that has probably led to the code: an action rather than a removal. Undefined: the episode is scripted. */
function familyOfLead(episode: string): string | undefined {
  const single = faultOfSingle(episode);
  const families = single === null ? (familiesOfPair(episode) ?? []) : [familyOf(single)];
  return families.findLast((family) => hasActions([family])) ?? families.at(-1);
}

/** Those that the run allows. */
function outcomesAt(place: Place, { entries }: AimedRun): Aim['outcomes'] {
  return placeOutcomes(place).flatMap(({ outcome, needs }) => (allowsOutcome(entries, needs) ? outcome : []));
}

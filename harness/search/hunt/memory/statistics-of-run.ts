import type { ReachedPlace } from '#interfaces';
import { pairName, policy } from '#nemesis';
import type { PerformedFaults } from '../runs/performed-faults.ts';
import type { RunStatistics } from '../runs/run-statistics.ts';
import type { HuntMemory } from './hunt-memory.ts';

/** In the cause of a place, a step that does not matter. */
export const anyFamily = '*';

/** What the nodes have done in the run. `freshNs`: when they reached code that is new to the hunt. */
export type Reach = Readonly<{
  places: readonly ReachedPlace[];
  freshNs: readonly number[];
}>;

const noFaults = { episodes: [], changes: [], failoversMs: [], aims: [] } as const;
const { afterEpisodes, episodesPerRarePlace } = policy.pairs.novelty;

/** `memory` has not learned it yet. Pure. */
export function statisticsOf(
  performed: PerformedFaults | undefined,
  { places, freshNs }: Reach,
  memory: HuntMemory,
): RunStatistics {
  const { episodes, changes, failoversMs: failovers, aims } = performed ?? noFaults;
  const isRare = ({ place, count }: ReachedPlace): boolean =>
    (memory.places.countAt(place) + count) * episodesPerRarePlace < memory.episodes;
  const novelNs = [
    ...freshNs,
    ...places.filter(isRare).flatMap(({ occurrences }) => occurrences.map(({ atNs }) => atNs)),
  ];
  // At first all code is new.
  const tellingNs = memory.episodes >= afterEpisodes ? novelNs : [];
  const causesAt = (atNs: number): readonly string[] => {
    const episode = episodes.find(({ startNs, endNs }) => atNs >= startNs && atNs < endNs);
    const change = changes.findLast((one) => one.atNs <= atNs);
    return episode === undefined || change === undefined ? [] : [episode.name, pairName(anyFamily, change.family)];
  };
  return {
    failoversMs: failovers,
    episodes: episodes.map(({ name, startNs, endNs, isEffective }) => ({
      name,
      isEffective,
      isNovel: tellingNs.some((atNs) => atNs >= startNs && atNs < endNs),
    })),
    places: places.map(({ place, fingerprint, count, occurrences }) => ({
      place,
      fingerprint,
      count,
      causes: [...new Set(occurrences.flatMap(({ atNs }) => causesAt(atNs)))],
    })),
    aims,
  };
}

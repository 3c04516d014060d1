import type { Rng } from '#interfaces';
import {
  allowsOutcome,
  anyScripted,
  type EpisodeEntry,
  familiesOfPair,
  familyOf,
  pairName,
  weightOfPair,
} from '#nemesis';
import type { HuntMemory } from './hunt-memory.ts';
import { anyFamily } from './lesson-of-run.ts';
import type { Choice, PlaceCell } from './place-table.ts';

/** `faults`: the entries of the run's `--nemesis`. `count`: about the episodes that fit into the run. */
export type EpisodeWish = Readonly<{ faults: readonly string[]; count: number; isAlone: boolean; rng: Rng }>;

/** The scripted episodes together weigh as much as the pairs of the removals with one action and with each other. So the more a system can do, the more pairs it gets. */
const scriptedWeight = 1200;
/** They have the best chance in an unknown system, so they have at least this share of its first episodes. */
const first = { episodes: 60, scriptedShare: 2 / 5 } as const;
/** Of the entries. Each gives two episodes. */
const aimedShare = 1 / 8;
/** As long as some calls have never failed. */
const errorShare = 1 / 2;

const failoversWanted = 5;
const chasesMax = 2;
/** A system may have no leader. */
const runsForPace = 4;

/** The episodes of the next run: scripted ones, the pairs that are owed most, and faults at the places that were struck least. Pure. */
export function chooseEpisodes(
  memory: HuntMemory,
  { faults, count, isAlone, rng }: EpisodeWish,
): readonly EpisodeEntry[] {
  const families = [...new Set(faults.map(familyOf))];
  const isPossible = (cause: string): boolean =>
    familiesOfPair(cause)?.every((family) => family === anyFamily || families.includes(family)) ?? !isAlone;
  const isCommon = ({ count: times }: Pick<PlaceCell, 'count'>): boolean => times >= 3 * memory.episodes;
  const choice: Choice = {
    isAllowed: (needs) => allowsOutcome(faults, needs),
    isUsable: (cell) => isCommon(cell) || Object.keys(cell.causes).some(isPossible),
    rng,
  };
  const errors = memory.places.chooseForErrors(Math.round(count * errorShare), choice);
  const aims = [...errors, ...memory.places.choose(Math.round((count - errors.length) * aimedShare), choice)];
  const pairsWeight = families
    .flatMap((one) => families.map((other) => weightOfPair(one, other)))
    .reduce((sum, weight) => sum + weight, 0);
  const share = Math.max(
    scriptedWeight / (scriptedWeight + pairsWeight),
    isAlone || memory.episodes < first.episodes ? first.scriptedShare : 0,
  );
  const slots = Array.from(
    { length: count - aims.flatMap(({ outcomes }) => outcomes).length },
    () => rng.fraction() < share,
  );
  const pairs = [...memory.pairs.choose(families, slots.filter((isScripted) => !isScripted).length, rng)];
  const entries: EpisodeEntry[] = slots.map((isScripted) => ({
    name: (isScripted ? null : pairs.shift()) ?? anyScripted,
  }));
  for (const { place, outcomes, causes } of aims) {
    // A scripted episode is long, so it is often a cause only by chance.
    const likely = Object.entries(causes)
      .filter(([cause]) => isPossible(cause))
      .map(([cause, times]) => [cause, familiesOfPair(cause) === null ? times / 3 : times] as const);
    const cause = weightedPick(likely, rng);
    const [before, second = ''] = familiesOfPair(cause) ?? [];
    const name = before === anyFamily ? pairName(rng.pick(families), second) : cause;
    entries.splice(rng.int(0, entries.length), 0, { name, aim: { place, outcomes } });
  }
  // Each `chase` shows once how long a change of leader takes.
  const chases = isAlone ? 0 : Math.min(chasesMax, failoversWanted - memory.failoversMs.length);
  return [...Array.from({ length: memory.runs < runsForPace ? chases : 0 }, () => ({ name: 'chase' })), ...entries];
}

/** A cause that came twice as often is four times as likely, because many are only chance. */
function weightedPick(counts: readonly (readonly [string, number])[], rng: Rng): string {
  let left = rng.fraction() * counts.reduce((sum, [, count]) => sum + count ** 2, 0);
  return counts.find(([, count]) => (left -= count ** 2) <= 0)?.[0] ?? anyScripted;
}

import { seededRng } from '#foundation';
import type { Rng } from '#interfaces';
import {
  allowsOutcome,
  type EpisodeEntry,
  endName,
  type FaultChoice,
  familiesOfPair,
  familyOf,
  faultName,
  faultOfSingle,
  placeOutcomes,
  policy,
  printFault,
  restName,
  sortOfFamily,
} from '#nemesis';
import type { ChangeTable } from '../memory/change-table.ts';
import type { Combination } from '../runs/combination.ts';
import { seedsOfPart } from '../runs/merged-runs.ts';
import { AimedEpisodes, type AimedRun } from './aimed-episodes.ts';
import type { Combinations } from './combinations.ts';
import { denseChoices, isDense, wholeSeconds } from './dense-draws.ts';

/** Of the usual runs. `runsMax` null: no limit. */
type UsualRuns = Readonly<{ firstSeed: number; runsMax: number | null }>;

const { change, clients } = policy;

/** Draws the short runs that a hunt with a baseline adds to its usual ones. */
export class AimedDraws {
  readonly #combinations: Combinations;
  readonly #table: ChangeTable;
  readonly #episodes: AimedEpisodes;
  readonly #usual: UsualRuns;
  /** The runs that may come before the next usual one ends. */
  #due = 0;
  #drawn = 0;
  #ended = 0;

  constructor(combinations: Combinations, table: ChangeTable, usual: UsualRuns) {
    this.#combinations = combinations;
    this.#table = table;
    this.#episodes = new AimedEpisodes(table);
    this.#usual = usual;
  }

  /** Call it at the end of each run of the hunt. */
  count({ isAdded = false }: Pick<Combination, 'isAdded'>): void {
    const { first, later, unreached } = change.runs;
    if (isAdded) this.#ended += 1;
    else this.#due = Math.max(first - this.#drawn, this.#table.lines.size > 0 ? later : unreached);
  }

  /** Lets one more run come before the next usual one. */
  askForOne(): void {
    this.#due = Math.max(1, this.#due);
  }

  /** Null: none is due, or the options of the user allow none. `intervalMs`: the time to replace a leader. */
  draw(intervalMs: number): Combination | null {
    const { when, episodes, nemesisInterval } = this.#combinations.fixed;
    if (episodes !== undefined || (when === undefined ? nemesisInterval !== undefined : when !== 'any')) return null;
    const { runsMax } = this.#usual;
    const most =
      runsMax === null ? Number.POSITIVE_INFINITY : Math.min(change.withSeeds.most, change.withSeeds.perRun * runsMax);
    // Many workers must not draw all runs before the first has shown anything.
    while (this.#due > 0 && this.#drawn < most && this.#drawn <= 2 * this.#ended) {
      this.#due -= 1;
      const one = this.#drawRun(this.#drawn++, intervalMs);
      if (this.#combinations.refusal(one) === null) return one;
      this.#ended += 1;
    }
    return null;
  }

  #drawRun(turn: number, intervalMs: number): Combination {
    const first = this.#usual.firstSeed + seedsOfPart / 2;
    // An odd seed spares the search for rare functions.
    const seed = first - (first % 2) + 2 * turn + 1;
    const rng = seededRng(seed).fork('aimed');
    const free = this.#combinations.draw(first + turn, { seesMost: turn < policy.workloads.firstRuns });
    const wanted = change.order[turn % change.order.length];
    const call = wanted === 'calls' ? this.#episodes.nextCall(this.#runOf(free, rng)) : undefined;
    const spot = wanted === 'scouting' ? undefined : (call ?? this.#table.chooseLine(rng));
    const model = spot && this.#table.chooseModel(spot, rng);
    const { workload, set, nodes } = model ?? free;
    const run = this.#runOf({ workload, set }, rng);
    // Damage may show only when the struck node has to serve, or when all nodes read their files again.
    const exposing = [...(run.isAlone ? [] : ['deposed']), 'outages'].map((name) => ({ name }));
    const choose = (): readonly EpisodeEntry[] => {
      if (spot === undefined) return this.#episodes.scouting(run);
      if (call !== undefined) return [...this.#episodes.atCalls(run), ...exposing];
      return wanted === 'around'
        ? [...this.#episodes.around(spot, run), rng.pick(exposing)]
        : this.#episodes.mixed(spot, run);
    };
    const episodes = [
      ...choose().flatMap((entry, at) => (at === 0 ? entry : [{ name: restName }, entry])),
      { name: endName },
    ];
    const rateOf = (ops: number): number => Number(((ops * 1000) / intervalMs).toPrecision(2));
    const rate = rateOf(change.opsPerInterval[turn % change.opsPerInterval.length] ?? 1);
    return {
      seed,
      sort: 'aimed',
      isAdded: true,
      isDense: true,
      workload,
      set,
      ...(nodes !== undefined && { nodes }),
      faults: this.#faultsOf({ workload, set }).filter((fault) => isNeeded(fault, episodes)),
      episodes,
      intervalMs,
      timeLimitMs: wholeSeconds(change.length * intervalMs),
      linkDelayMs: Math.min(clients.linkDelayMsMax, Math.round(intervalMs * rng.pick(clients.linkDelays))),
      ...(!this.#combinations.keepsLoad && {
        rate: Math.min(model?.rate ?? rate, rateOf(Math.max(...change.opsPerInterval))),
        clientsPerNode: change.clientsPerNode,
        opTimeoutMs: rng.pick(clients.timeouts) * intervalMs,
      }),
    };
  }

  #faultsOf(one: Pick<Combination, 'workload' | 'set'>): readonly FaultChoice[] {
    const all = this.#combinations.faults(one).filter(isDense);
    return denseChoices(all, all);
  }

  #runOf(one: Pick<Combination, 'workload' | 'set'>, rng: Rng): AimedRun {
    const { givenFaults, usualNodes } = this.#combinations;
    const faults = this.#faultsOf(one);
    return {
      names: [...new Set(givenFaults?.map(faultName) ?? faults.map(({ name }) => name))],
      entries: givenFaults?.map(({ text }) => text) ?? faults.map(printFault),
      isAlone: usualNodes === 1,
      rng,
    };
  }
}

/** All episodes may remove nodes. Any other fault that they do not name would only cost time, and meet old bugs. */
function isNeeded(fault: FaultChoice, episodes: readonly EpisodeEntry[]): boolean {
  const family = familyOf(fault.name);
  const isNamedBy = ({ name, aim }: EpisodeEntry): boolean =>
    faultOfSingle(name) === fault.name ||
    familiesOfPair(name)?.includes(family) === true ||
    (aim !== undefined &&
      placeOutcomes(aim.place).some(
        ({ outcome, needs }) => aim.outcomes.includes(outcome) && allowsOutcome([printFault(fault)], needs),
      ));
  return sortOfFamily(family) === 'removing' || episodes.some(isNamedBy);
}

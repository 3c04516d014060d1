import { seededRng } from '#foundation';
import type { Rng } from '#interfaces';
import { type EpisodeEntry, faultName, policy, printFault } from '#nemesis';
import type { ChangeTable } from '../memory/change-table.ts';
import type { Combination } from '../runs/combination.ts';
import { seedsOfPart } from '../runs/merged-runs.ts';
import { AimedEpisodes, type AimedRun } from './aimed-episodes.ts';
import type { CaseList } from './case-list.ts';
import type { Combinations } from './combinations.ts';
import { shortRun } from './short-run.ts';

/** Of the usual runs. `runsMax` null: no limit. */
type UsualRuns = Readonly<{ firstSeed: number; runsMax: number | null; list: CaseList }>;

const { change } = policy;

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
    this.#episodes = new AimedEpisodes(table, usual.list);
    this.#usual = usual;
  }

  /** Call it at the end of each run of the hunt. */
  count({ isAdded = false }: Pick<Combination, 'isAdded'>): void {
    const { first, later } = change.runs;
    if (isAdded) this.#ended += 1;
    else this.#due = Math.max(first - this.#drawn, later);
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
      if (one !== null) return { ...one, isAdded: true };
      this.#ended += 1;
    }
    return null;
  }

  /** Null: it cannot run. */
  #drawRun(turn: number, intervalMs: number): Combination | null {
    const { firstSeed, list } = this.#usual;
    const first = firstSeed + seedsOfPart / 2;
    // An odd seed spares the search for rare functions.
    const seed = first - (first % 2) + 2 * turn + 1;
    const rng = seededRng(seed).fork('aimed');
    const free = this.#combinations.draw(first + turn, { seesMost: turn < policy.workloads.firstRuns });
    const wanted = change.order[turn % change.order.length];
    const [due] = this.#episodes.dueCalls(this.#runOf(free, rng));
    // A call whose failure leads to a line that never ran does not wait for its turn.
    const call = wanted === 'calls' || (due?.spot.weight ?? 0) > 1 ? due : undefined;
    const isListed = call === undefined && (this.#table.lines.size === 0 || wanted === 'list');
    const listed = isListed ? list.draw(seed, intervalMs, free) : null;
    const spot = listed === null ? (call?.spot ?? this.#table.chooseLine(rng)) : undefined;
    if (spot === undefined) return listed;
    const model = this.#table.chooseModel(spot, rng);
    const { workload, set, nodes } = model ?? free;
    const run = this.#runOf({ workload, set }, rng);
    // Damage may show only when the struck node has to serve, or when all nodes read their files again.
    const exposing = [...(run.isAlone ? [] : ['deposed']), 'outages'].map((name) => ({ name }));
    const calls = call === undefined ? [] : this.#episodes.dueCalls(run).slice(0, policy.list.episodes);
    const choose = (): readonly EpisodeEntry[] => {
      if (calls.length > 0) return [...calls.map((one) => this.#episodes.atCall(one, run)), ...exposing];
      return wanted === 'around'
        ? [...this.#episodes.around(spot, run), rng.pick(exposing)]
        : this.#episodes.mixed(spot, run);
    };
    const episodes = choose();
    const rateOf = (ops: number): number => (ops * 1000) / intervalMs;
    const ops = change.opsPerInterval[turn % change.opsPerInterval.length] ?? 1;
    const rate = Math.min(model?.rate ?? rateOf(ops), rateOf(Math.max(...change.opsPerInterval)));
    const offered = list.offered(run, episodes);
    return list.begin({
      ...shortRun(this.#combinations, { seed, workload, set, intervalMs, offered, episodes, rate, rng }),
      sort: 'aimed',
      cases: [...new Set([...calls, ...episodes].map(({ name }) => name))].filter((name) => list.has(name)),
      ...(nodes !== undefined && { nodes }),
    });
  }

  #runOf({ workload, set }: Pick<Combination, 'workload' | 'set'>, rng: Rng): AimedRun {
    const { givenFaults, usualNodes } = this.#combinations;
    const faults = this.#usual.list.offered({ workload, set });
    return {
      workload,
      set,
      names: [...new Set(givenFaults?.map(faultName) ?? faults.map(({ name }) => name))],
      entries: givenFaults?.map(({ text }) => text) ?? faults.map(printFault),
      isAlone: usualNodes === 1,
      rng,
    };
  }
}

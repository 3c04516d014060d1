/**
 * The *list* has all that a hunt can do: the scripted episodes, each variant of each fault on the leader and on a follower, each of those
 * followed by a removal, and each outcome of each call beneath changed code. A hunt tries all of these cases once before it tries any twice,
 * because weights repeat common faults and leave rare ones untried. The drawn runs keep their turns, because some bugs need a long history.
 */
import { seededRng } from '#foundation';
import type { Place } from '#interfaces';
import {
  caseOf,
  casesOf,
  eachVariant,
  endName,
  type FaultChoice,
  familyOf,
  faultName,
  hasActions,
  laggingFamily,
  pairName,
  policy,
  printFault,
  printPlace,
  singleName,
  sortOfFamily,
} from '#nemesis';
import { CaseTable } from '../memory/case-table.ts';
import type { HuntMemory } from '../memory/hunt-memory.ts';
import type { Combination } from '../runs/combination.ts';
import type { PlanAttempt } from '../runs/hunt-runs.ts';
import type { RunStatistics } from '../runs/run-statistics.ts';
import { type Combinations, choicesOf } from './combinations.ts';
import { denseChoices, isDense, wholeSeconds } from './dense-draws.ts';
import { shortRun } from './short-run.ts';

/** `tried`: the cases that have taken effect in a passing run of this hunt. `inAllHunts` also counts the hunts that it went on from. */
export type ListReport = Readonly<{ cases: number; tried: number; inAllHunts: number }>;

type Clients = Pick<Combination, 'workload' | 'set'>;

/** `name`: of its episode. A `window` case is a fault that is too slow for a dense run, and has the name of that fault. */
type Case = Readonly<{ name: string; fault?: FaultChoice; isWindow?: true }>;

type Group = Readonly<{ cases: readonly Case[]; weight: number }>;

const { list } = policy;

/** The first shows how long a change of leader takes. */
const scripted = ['chase', 'catch-up', 'outages', 'diverge', 'relay', 'deposed', 'rewind', 'witness'];

/** The sentence of the answer. */
export function listSentence({ cases, tried, inAllHunts }: ListReport): string {
  const earlier = inAllHunts > tried ? `, and ${inAllHunts} together with earlier hunts` : '';
  return `The hunt has tried ${tried} of the ${cases} cases on its list of faults${earlier}.`;
}

/** The name of the case that has this outcome at a call. */
export function callCase(place: Place, outcome: string): string {
  return `${outcome}@${printPlace(place)}`;
}

/** Keeps the position of a hunt in its list, and draws the runs that go on from there. */
export class CaseList {
  readonly #combinations: Combinations;
  readonly #memory: HuntMemory;
  /** The tries of this hunt. A new build may have new bugs, so earlier hunts only decide what comes first. */
  readonly #own = new CaseTable();
  /** The same by fault, in the runs that have not failed. */
  readonly #ofFaults = new CaseTable();
  /** The cases of the runs that have not ended. */
  readonly #running = new Set<string>();
  readonly #known = new Set<string>();
  readonly #ofClients = new Map<string, readonly Case[]>();

  constructor(combinations: Combinations, memory: HuntMemory) {
    this.#combinations = combinations;
    this.#memory = memory;
  }

  /** Whether the options leave the faults and their timing to the hunt. A stack has its own list, that of `ServiceDraws`. */
  get isFree(): boolean {
    const { fixed, isStack } = this.#combinations;
    return (
      !isStack && [fixed.nemesis, fixed.when, fixed.episodes, fixed.nemesisInterval].every((one) => one === undefined)
    );
  }

  get report(): Readonly<{ list?: ListReport }> {
    if (this.isFree && this.#known.size === 0) this.#cases(this.#combinations.draw(0));
    const countIn = (table: CaseTable): number =>
      [...this.#known].filter((name) => table.of(name).effective > 0).length;
    const counts = { cases: this.#known.size, tried: countIn(this.#own), inAllHunts: countIn(this.#memory.cases) };
    return this.isFree && counts.cases > 0 ? { list: counts } : {};
  }

  /** Those of the cases that this hunt still owes, beginning with the ones that were tried least. They become a part of its list. */
  due<One extends Readonly<{ name: string }>>(cases: readonly One[]): readonly One[] {
    for (const { name } of cases) this.#known.add(name);
    const isDue = ({ name }: One): boolean => {
      const [own, ofFault] = [this.#own.of(name), this.#ofFaults.of(caseOf(name)?.fault ?? '')];
      const isHopeless = ofFault.effective === 0 && ofFault.tries >= list.missesMax;
      return !this.#running.has(name) && own.effective === 0 && own.tries < list.triesMax && !isHopeless;
    };
    const triesOf = ({ name }: One): number => this.#memory.cases.of(name).tries;
    return cases.filter(isDue).toSorted((one, other) => triesOf(one) - triesOf(other));
  }

  has(name: string): boolean {
    return this.#known.has(name);
  }

  /** The episodes of the cases that are due, and have a fault of this name or with this text. */
  dueWith(fault: string, clients: Clients): readonly string[] {
    const isOf = (one: Case): boolean => one.fault?.name === fault || caseOf(one.name)?.fault === fault;
    return this.due(this.#cases(clients)).flatMap((one) => (isOf(one) && one.isWindow !== true ? one.name : []));
  }

  /** The dense faults that a run with these clients can have. Each variant also stands alone if one of the episodes names it. */
  offered(clients: Clients, episodes: readonly Readonly<{ name: string }>[] = []): readonly FaultChoice[] {
    const all = this.#combinations.faults(clients).filter(isDense);
    const named = this.#cases(clients).filter((one) => episodes.some(({ name }) => name === one.name));
    return [...denseChoices(all, all), ...named.flatMap(({ fault }) => fault ?? [])];
  }

  /** The run with the next cases. Null: none is left. `intervalMs`: the time to replace a leader. The `untried` kinds come first, once each. */
  draw(
    seed: number,
    intervalMs: number,
    { workload, set }: Clients,
    untried: readonly string[] = [],
  ): Combination | null {
    const base = { seed, workload, set, intervalMs };
    const all = this.due(this.#cases(base));
    const firstOf = (kind: string) => all.find(({ fault, isWindow }) => fault?.name === kind && !isWindow) ?? [];
    const due = [...new Set([...untried.flatMap(firstOf), ...all])];
    const isWindow = due[0]?.isWindow === true;
    const cases = due
      .filter((one) => (one.isWindow === true) === isWindow)
      .slice(0, isWindow ? list.windows.count : list.episodes);
    if (cases.length === 0) return null;
    const episodes = cases.map(({ name }) => ({ name }));
    const rate = (list.clients.opsPerInterval * 1000) / intervalMs;
    const rng = seededRng(seed).fork('list');
    const one = isWindow
      ? this.#withWindows(base, cases)
      : shortRun(this.#combinations, { ...base, offered: this.offered(base, episodes), episodes, rate, rng });
    return this.begin({ ...one, sort: 'list', cases: cases.map(({ name }) => name) });
  }

  /** Notes that the run will try its cases. Null: it cannot run, which counts as a try of each. */
  begin(one: Combination): Combination | null {
    const { cases = [] } = one;
    const isPossible = this.#combinations.refusal(one) === null;
    if (!isPossible) this.#own.learn({ cases: cases.map((name) => ({ name, isEffective: false })) });
    for (const name of isPossible ? cases : []) this.#running.add(name);
    return isPossible ? one : null;
  }

  /** The cases that the run has tried. Those that it has not reached stay due, unless it has reached none. */
  end(
    { cases = [], faults }: Combination,
    ended: Pick<PlanAttempt, 'verdict' | 'performed' | 'tried'>,
  ): NonNullable<RunStatistics['cases']> {
    const { verdict, performed, tried } = ended;
    // Effects are counted by kind, so a window counts only if all of its kind have had one.
    const hasStruck = (kind: string): boolean =>
      (tried?.faults[kind] ?? 0) >= faults.filter(({ name }) => name === kind).length;
    const effects = new Map(
      performed === undefined
        ? faults.map((fault) => [printFault(fault), hasStruck(fault.name)])
        : [
            ...performed.episodes.map(({ name, isWhole }) => [name, isWhole] as const),
            ...performed.aims.map(({ place, outcome, isStruck }) => [callCase(place, outcome), isStruck] as const),
          ],
    );
    const reached = cases.filter((name) => effects.has(name));
    const tries = (reached.length > 0 ? reached : cases).map((name) => ({
      name,
      isEffective: verdict === 'valid' && effects.get(name) === true,
    }));
    for (const name of cases) this.#running.delete(name);
    this.#own.learn({ cases: tries });
    const ofFaults = reached.flatMap((name) => {
      const { fault } = caseOf(name) ?? {};
      return fault === undefined ? [] : { name: fault, isEffective: effects.get(name) === true };
    });
    if (verdict !== 'invalid') this.#ofFaults.learn({ cases: ofFaults });
    return tries;
  }

  #withWindows(base: Pick<Combination, 'seed' | 'intervalMs'> & Clients, cases: readonly Case[]): Combination {
    const { eachKind, shortestMs } = policy.windows;
    const intervalMs = Math.max(shortestMs, wholeSeconds(list.windows.length * base.intervalMs));
    const load = this.#combinations.busyRate !== null && { rate: eachKind.rate };
    return { ...base, faults: cases.flatMap(({ fault }) => fault ?? []), intervalMs, ...load };
  }

  /** In their order. The kinds of fault take turns, and those that need a window come last. */
  #cases({ workload, set }: Clients): readonly Case[] {
    const key = JSON.stringify([workload, set]);
    const cases = this.#ofClients.get(key) ?? this.#listed({ workload, set });
    this.#ofClients.set(key, cases);
    for (const { name } of cases) this.#known.add(name);
    return cases;
  }

  /** Another episode takes the place of one that lacks its faults or its nodes. */
  #allows(clients: Clients, faults: readonly FaultChoice[], name: string): boolean {
    const intervalMs = policy.pace.firstGuessMs;
    const one = { ...clients, faults, episodes: [{ name }, { name: endName }], intervalMs, isDense: true, seed: 0 };
    if (this.#combinations.refusal(one) !== null) return false;
    const { schedule } = this.#combinations.plan(one);
    return schedule.kind === 'dense' && schedule.steps[0]?.episode === name;
  }

  #listed(clients: Clients): readonly Case[] {
    const { givenFaults, usualNodes } = this.#combinations;
    const kinds = this.#combinations.faults(clients).filter(({ kind }) => kind !== 'quorum');
    const dense = kinds.filter(isDense);
    const isPossible = (fault: FaultChoice): boolean =>
      this.#combinations.refusal({
        ...clients,
        faults: [fault],
        intervalMs: policy.windows.eachKind.lengthMs,
        seed: 0,
      }) === null;
    const ofKinds = dense.map((kind): Group => {
      const faults = denseChoices([kind], kinds).flatMap(eachVariant).filter(isPossible);
      const inForm = (form: 'alone' | 'followed'): readonly Case[] =>
        mixedUp(faults.map((fault) => casesOf(fault, usualNodes === 1)[form].map((name) => ({ name, fault }))));
      // A removal adds little to the cost of a case, and much to what it tests.
      return {
        cases: [...inForm('followed'), ...inForm('alone')],
        weight: list.weights[sortOfFamily(familyOf(kind.name))],
      };
    });
    const ofSlowKinds = kinds
      .filter((kind) => !isDense(kind))
      .map((kind) =>
        choicesOf(kind)
          .flatMap(eachVariant)
          .flatMap((fault) => [fault, { ...fault, isAtLeader: true } as const])
          .filter(isPossible)
          .map((fault): Case => ({ name: printFault(fault), fault, isWindow: true })),
      );
    const names = [...new Set(givenFaults?.map(faultName) ?? dense.map(({ name }) => name))];
    const actions = [...new Set(names.map(familyOf))].filter((family) => hasActions([family]));
    const episodes = [
      ...scripted.filter((name) => this.#allows(clients, denseChoices(dense, dense), name)),
      ...(usualNodes === 1 ? [] : actions.map((family) => pairName(laggingFamily, family))),
      ...(givenFaults === null ? [] : names.map(singleName)),
    ];
    const ofEpisodes = {
      cases: names.length > 0 ? episodes.map((name) => ({ name })) : [],
      weight: list.weights.scripted,
    };
    return [...byTurns([ofEpisodes, ...ofKinds]), ...byTurns(ofSlowKinds.map((cases) => ({ cases, weight: 1 })))];
  }
}

/** The first of each group comes first. After that, each gets as many turns in a round as its weight says. */
function byTurns(groups: readonly Group[]): readonly Case[] {
  return groups
    .flatMap(({ cases, weight }) => cases.map((one, at) => ({ one, round: at / weight })))
    .toSorted((first, second) => first.round - second.round)
    .map(({ one }) => one);
}

/** Each group begins one further, so that each variant and each target comes early. */
function mixedUp(groups: readonly (readonly Case[])[]): readonly Case[] {
  const turned = groups.map((group, at) => [...group.slice(at % group.length), ...group.slice(0, at % group.length)]);
  return byTurns(turned.map((cases) => ({ cases, weight: 1 })));
}

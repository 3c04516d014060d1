import { type ExploreScope, isNarrow } from './explore-scope.ts';
import type { RuleViolation } from './explored-node.ts';
import type { LocalEvent } from './local-event.ts';
import type { Belief, DurableVote } from './local-states.ts';
import { roundOrders } from './round-orders.ts';
import { StateSearch } from './search.ts';

/** One event on the path to a violation. */
export type PathStep = Readonly<{ node: number; event: LocalEvent }>;

/** The result of an exploration. `complete`: every reachable state in the scope was explored, without a violation. */
export type Exploration = Readonly<{
  end: 'complete' | 'violation' | 'states' | 'stopped';
  /** The violation with the shortest path to it. The path is empty if only the search with merged states found it. */
  violation: (RuleViolation & Readonly<{ path: readonly PathStep[] }>) | null;
  /** Number of orders of the rounds that were tried. 0: the round numbers were not fixed in advance. */
  orders: number;
  states: number;
  transitions: number;
  /** The highest number of node states in any round order. */
  localStates: number;
  /** Length of the longest shortest path to a state. */
  depth: number;
  /** Peak size of the state table. */
  tableBytes: number;
}>;

/** The votes of one node on disk, and the values that it believes chosen. */
export type NodeSummary = Readonly<{ votes: readonly DurableVote[]; beliefs: readonly Belief[] }>;

/** Limits and callbacks of an exploration. */
export type ExploreLimits = Readonly<{
  statesMax: number;
  /** Called periodically. */
  shouldStop(): boolean;
  progress(at: Readonly<{ states: number; waiting: number; depth: number; localStates: number }>): void;
  /** Called for each new state, to compare explorations. */
  onState?(cluster: readonly NodeSummary[]): void;
}>;

/**
 * Explores, breadth first, everything that can happen to a cluster of real replicas within `scope`. A sent message may
 * arrive at any later time, any number of times, or never. So a lost message needs no separate event, and the state of a
 * cluster is the state of each node plus the messages that it has sent. Oracles check the cluster after each event.
 *
 * In a narrow scope, the possible orders of the rounds are explored one after the other. If that finds a violation, a
 * second search without merged states finds the path to it.
 */
export function explore(scope: ExploreScope, limits: ExploreLimits): Exploration {
  const steps = explorationSteps(scope, limits);
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
}

/**
 * Like `explore`, as a generator. It yields before each call of `limits.shouldStop`, so that the caller can handle other
 * work.
 */
export function* explorationSteps(scope: ExploreScope, limits: ExploreLimits): Generator<undefined, Exploration> {
  if (!isNarrow(scope)) return yield* new StateSearch(scope, limits).run();
  let total: Exploration | null = null;
  for (const numbers of roundOrders(scope)) {
    const statesMax: number = limits.statesMax - (total?.states ?? 0);
    const found: Exploration = yield* new StateSearch({ ...scope, numbers }, { ...limits, statesMax }).run();
    total = total === null ? found : sum(total, found);
    if (found.end === 'violation') return yield* withPath(scope, limits, total);
    if (found.end !== 'complete') break;
  }
  return total ?? (yield* new StateSearch(scope, limits).run());
}

function sum(one: Exploration, other: Exploration): Exploration {
  return {
    end: other.end,
    violation: other.violation,
    orders: one.orders + other.orders,
    states: one.states + other.states,
    transitions: one.transitions + other.transitions,
    localStates: Math.max(one.localStates, other.localStates),
    depth: Math.max(one.depth, other.depth),
    tableBytes: Math.max(one.tableBytes, other.tableBytes),
  };
}

function* withPath(scope: ExploreScope, limits: ExploreLimits, found: Exploration): Generator<undefined, Exploration> {
  const again = yield* new StateSearch({ ...scope, reduces: false }, limits).run();
  return again.end === 'violation' ? again : found;
}

import { components } from '../components.ts';
import { cycleInComponent } from '../cycle-search.ts';
import { digraph } from '../digraph.ts';
import { edgeKinds } from '../edge-list.ts';
import type { Effort } from '../effort.ts';
import { searchRoom } from '../search-room.ts';
import { none } from '../transaction-table.ts';
import type { CertainEdges } from './certain-edges.ts';
import type { Nogood } from './choices.ts';
import { writerOf } from './commits.ts';
import { type Problem, transactionAt } from './problem.ts';

/** The transactions in the whole derivation of a conflict that depends on no guess. */
export function suspectsOf(problem: Problem, conflict: Nogood): readonly number[] {
  const nogoods = new Set([conflict]);
  for (const { choices, from } of nogoods) {
    for (const nogood of from) nogoods.add(nogood);
    for (const { guess, reason } of choices) if (guess === null && reason !== null) nogoods.add(reason);
  }
  return transactionsIn(problem, [...nogoods]);
}

/** The transactions on a short cycle of the certain edges. @throws LimitReached */
export function onShortCycle(
  problem: Problem,
  { edges, vertexCount }: CertainEdges,
  effort: Effort,
): readonly number[] {
  const graph = digraph(edges, vertexCount, effort);
  const room = searchRoom(vertexCount, effort);
  const rule = { base: Object.values<number>(edgeKinds).reduce((all, kind) => all | kind), rw: 'none' } as const;
  const members = Int32Array.from({ length: vertexCount }, (_, vertex) => vertex);
  const { cycles, numberOf } = components(graph, rule, members, null, room, new Int32Array(2 * vertexCount));
  const smallest = cycles.reduce((best, each) => (each.length < best.length ? each : best));
  const cycle =
    cycleInComponent({ graph, rule, numberOf, room, budget: { edgesLeft: Number.POSITIVE_INFINITY } }, smallest) ?? [];
  return cycle.map((vertex) => transactionAt(problem, vertex)).filter((t) => t !== none);
}

function transactionsIn(problem: Problem, nogoods: readonly Nogood[]): readonly number[] {
  const found = new Set<number>();
  for (const { choices, vertices } of nogoods) {
    for (const vertex of vertices) found.add(transactionAt(problem, vertex));
    for (const { first, second } of choices) found.add(writerOf(problem, first)).add(writerOf(problem, second));
  }
  found.delete(none);
  return [...found];
}

import type { ExploreScope } from './explore-scope.ts';
import { permutations } from './permutations.ts';

/**
 * The numbers that the planned rounds may have: one list for each possible order of the rounds.
 *
 * The behavior of a node depends on the order, the owners and the steps of rounds, not on their numbers. Numbers are computed in
 * one place only: the next round of a node is above the highest round that it has seen. So renumbering the rounds of an execution
 * in the same order gives another possible execution, provided that a node may start with a number that it has not seen in any
 * message. It may, because a lost nack could have carried that number. Therefore every execution is equivalent to one in which the
 * planned rounds have the numbers 1, 2, … in some order. A node that has seen a higher round than its own next one does not start
 * that round; another order covers this case.
 */
export function roundOrders({ rounds }: ExploreScope): readonly (readonly number[])[] {
  return permutations(rounds.map((_, index) => index + 1)).filter((numbers) =>
    rounds.every(({ node }, index) =>
      rounds.every(
        (other, later) => later <= index || other.node !== node || numberAt(numbers, index) < numberAt(numbers, later),
      ),
    ),
  );
}

function numberAt(numbers: readonly number[], index: number): number {
  return numbers[index] ?? 0;
}

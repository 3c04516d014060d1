import type { QuorumSystem } from '#quorums';
import type { ReadMode } from '../protocol/configuration.ts';
import { paxosRules, type Rules } from '../protocol/rules.ts';

/**
 * A protocol with one deliberate bug, to test that the checkers detect it. `number`: its row in the table of docs/paxos/protocol-bugs.md.
 * `system`: the smallest quorum system in which no other rule masks the bug.
 */
export type Mutant = Readonly<{
  name: string;
  number: number;
  wrongStep: string;
  system: QuorumSystem;
  /** The read mode that shows the bug; absent if any mode does. */
  reads?: ReadMode;
  rules: Rules;
}>;

/** The correct rules, with those in `wrong` replaced. */
export function broken(wrong: Partial<Rules>): Rules {
  return { ...paxosRules, ...wrong };
}

/** A quorum system by sizes: N, L, R, and F if there are fast rounds. */
export function sizes(nodes: number, phase1: number, classic: number, fast: number | null = null): QuorumSystem {
  return { kind: 'cardinality', nodes, phase1, classic, fast };
}

/** The first node, from 0, that is not in `counted`; `otherwise` when all are. */
export function firstAbsent(counted: number, nodes: number, otherwise: number): number {
  for (let node = 0; node < nodes; node += 1) if ((counted & (1 << node)) === 0) return node;
  return otherwise;
}

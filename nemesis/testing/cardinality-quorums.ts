import { cardinalityFamily, type QuorumFamily } from '#quorums';
import { NamedQuorums } from '../quorum/named-quorums.ts';

/** Quorum sizes N/L/R/F. F is null without fast rounds. */
export type Sizes = readonly [nodes: number, phase1: number, classic: number, fast: number | null];

/** Quorums given by sizes alone. */
export function cardinalityQuorums([nodes, phase1, classic, fast]: Sizes): QuorumFamily {
  return cardinalityFamily({ nodes, phase1, classic, fast });
}

/** The same, on nodes n1 to nN. */
export function namedQuorums(sizes: Sizes): NamedQuorums {
  return new NamedQuorums(
    Array.from({ length: sizes[0] }, (_, place) => `n${place + 1}`),
    cardinalityQuorums(sizes),
  );
}

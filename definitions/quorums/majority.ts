import { cardinalityFamily, type QuorumFamily } from '#quorums';

/** The quorums of systems that make progress with any majority of their nodes, and with no fewer. */
export function majorities(nodes: number): QuorumFamily {
  const majority = Math.floor(nodes / 2) + 1;
  return cardinalityFamily({ nodes, phase1: majority, classic: majority, fast: null });
}

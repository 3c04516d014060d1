import type { QuorumSystem } from '#quorums';

/** The setting `N/L/R` or `N/L/R/F`. */
export function sizes(text: string): QuorumSystem {
  const [nodes = 0, phase1 = 0, classic = 0, fast = null] = text.split('/').map(Number);
  return { kind: 'cardinality', nodes, phase1, classic, fast };
}

import { cardinalityFamily, type QuorumFamily } from '#quorums';
import type { SystemDefinition } from '../definition.ts';
import { majorities } from './majority.ts';

/** How many nodes a system needs to make progress, in words. */
export function neededText(nodes: number, needs: SystemDefinition['needs']): string {
  if (nodes === 1) return 'a single node';
  if (needs === undefined) return `${nodes} nodes`;
  return needs === 'majority' ? `a majority of ${nodes} nodes` : `${needs} of ${nodes} nodes`;
}

/** The sets of nodes with which a system makes progress. If it promises nothing, any fault may stop it. */
export function neededQuorums(nodes: number, needs: SystemDefinition['needs']): QuorumFamily {
  if (needs === 'majority') return majorities(nodes);
  const phase1 = Math.min(needs ?? nodes, nodes);
  return cardinalityFamily({ nodes, phase1, classic: needs === undefined ? 1 : phase1, fast: null });
}

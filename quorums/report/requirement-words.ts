import type { ExaminedRequirement, QuorumSystem } from '#quorums';
import { countOf } from './numbers-in-words.ts';

/** The requirements in words. */
export const requirementName: Readonly<Record<ExaminedRequirement['name'], string>> = {
  'phase-1 meets classic': 'every phase-1 quorum and every classic quorum share a node',
  'phase-1 meets two fast': 'every phase-1 quorum and any two fast quorums share a node',
  'two phase-1 meet': 'any two phase-1 quorums share a node',
  'two fast meet': 'any two fast quorums share a node',
};

/** Whether a requirement holds, as one word. */
export function answer({ holds }: Pick<ExaminedRequirement, 'holds'>): string {
  return holds === null ? '?' : holds ? 'yes' : 'NO';
}

/** The number of shared nodes, from the margin of a requirement. */
export function inCommon({ holds, margin }: Pick<ExaminedRequirement, 'holds' | 'margin'>): string {
  if (holds === null) return 'unknown';
  if (margin === null) return 'at least 1 node';
  if (margin > 0) return `at least ${countOf(margin, 'node')}`;
  return margin === 0 ? 'no node' : `no node, ${1 - margin} missing`;
}

/** The inequality that decides a requirement; null for systems without sizes. */
export function sumsText(system: QuorumSystem, { sentence }: Pick<ExaminedRequirement, 'sentence'>): string | null {
  return system.kind === 'cardinality' || system.kind === 'weighted' ? sentence : null;
}

import { assertMeaningful, type CardinalitySetting } from './cardinality.ts';
import type { QuorumModel } from './model.ts';

/**
 * The safe settings with the same number of nodes and the smallest total change of sizes, ordered by phase-1 size. For a safe
 * setting the result is the setting itself. @throws QuorumSettingError for invalid sizes
 */
export function nearestSafeSettings(
  setting: CardinalitySetting,
  model: QuorumModel = {},
): readonly CardinalitySetting[] {
  assertMeaningful(setting);
  // Only larger quorums help, and the two phase-2 sizes depend only on phase 1.
  const candidates: CardinalitySetting[] = [];
  for (
    let phase1 = Math.max(setting.phase1, smallestPhase1(setting.nodes, model));
    phase1 <= setting.nodes;
    phase1 += 1
  ) {
    candidates.push({
      nodes: setting.nodes,
      phase1,
      classic: Math.max(setting.classic, smallestClassic(setting.nodes, phase1)),
      fast: setting.fast === null ? null : Math.max(setting.fast, smallestFast(setting.nodes, phase1)),
    });
  }
  const change = (other: CardinalitySetting): number => sizesInSum(other) - sizesInSum(setting);
  const leastChange = Math.min(...candidates.map(change));
  return candidates.filter((candidate) => change(candidate) === leastChange);
}

/** The smallest phase-1 quorum that can be safe: from 2L > N if rounds are elected. */
export function smallestPhase1(nodes: number, { rounds }: QuorumModel): number {
  return rounds === 'elected' ? Math.floor(nodes / 2) + 1 : 1;
}

/** The smallest classic quorum that is safe with phase-1 quorums of `phase1`: from L + R > N. */
export function smallestClassic(nodes: number, phase1: number): number {
  return nodes - phase1 + 1;
}

/** The smallest fast quorum that is safe with phase-1 quorums of `phase1`: from L + 2F > 2N. */
export function smallestFast(nodes: number, phase1: number): number {
  return nodes - Math.ceil(phase1 / 2) + 1;
}

function sizesInSum({ phase1, classic, fast }: CardinalitySetting): number {
  return phase1 + classic + (fast ?? 0);
}

import { assertMeaningful, type CardinalitySetting } from './cardinality.ts';
import type { QuorumModel } from './model.ts';

/** An inequality that a setting must satisfy, with its numbers. It holds if `left > right`. */
export type QuorumRequirement = Readonly<{
  name: 'phase-1 meets classic' | 'phase-1 meets two fast' | 'two phase-1 meet';
  left: number;
  right: number;
  holds: boolean;
  /** For example `L + R > N: 7 + 3 = 10 is not > 10`. */
  sentence: string;
}>;

/** The number of crashes that each path survives by itself; null: it exists only with fast rounds. For writes, see `writesSurvive`. */
export type CrashesSurvived = Readonly<{
  classic: number;
  leaderChange: number;
  fast: number | null;
  /**
   * A coordinated recovery needs 2(N - F) + 1 reports and then a classic quorum. Also null if two fast quorums may be disjoint, so
   * that some collisions cannot be settled.
   */
  collisionRecovery: number | null;
}>;

/** The result of `checkSetting`. */
export type QuorumReport = Readonly<{
  setting: CardinalitySetting;
  requirements: readonly QuorumRequirement[];
  isSafe: boolean;
  /** The smallest `left - right` of all requirements. Safe from 1; at 1, no quorum of that requirement can be smaller. */
  margin: number;
  crashesSurvived: CrashesSurvived;
}>;

/**
 * Checks the two requirements of Fast Flexible Paxos: every phase-1 quorum shares a node with every classic quorum (Flexible
 * Paxos), and with any two fast quorums, all three in one node (Fast Flexible Paxos). Elected rounds also need 2L > N.
 * @throws QuorumSettingError for invalid sizes
 */
export function checkSetting(setting: CardinalitySetting, { rounds }: QuorumModel = {}): QuorumReport {
  assertMeaningful(setting);
  const requirements = [
    meetsClassic(setting),
    ...(setting.fast === null ? [] : [meetsTwoFast(setting, setting.fast)]),
    ...(rounds === 'elected' ? [electsOne(setting)] : []),
  ];
  return {
    setting,
    requirements,
    isSafe: requirements.every(({ holds }) => holds),
    margin: Math.min(...requirements.map(({ left, right }) => left - right)),
    crashesSurvived: crashesSurvived(setting),
  };
}

function meetsClassic({ nodes, phase1, classic }: CardinalitySetting): QuorumRequirement {
  return requirement('phase-1 meets classic', 'L + R > N', `${phase1} + ${classic}`, phase1 + classic, nodes);
}

function meetsTwoFast({ nodes, phase1 }: CardinalitySetting, fast: number): QuorumRequirement {
  return requirement('phase-1 meets two fast', 'L + 2F > 2N', `${phase1} + 2*${fast}`, phase1 + 2 * fast, 2 * nodes);
}

function electsOne({ nodes, phase1 }: CardinalitySetting): QuorumRequirement {
  return requirement('two phase-1 meet', '2L > N', `${phase1} + ${phase1}`, 2 * phase1, nodes);
}

function requirement(
  name: QuorumRequirement['name'],
  rule: string,
  sum: string,
  left: number,
  right: number,
): QuorumRequirement {
  const holds = left > right;
  return { name, left, right, holds, sentence: `${rule}: ${sum} = ${left} ${holds ? '>' : 'is not >'} ${right}` };
}

function crashesSurvived({ nodes, phase1, classic, fast }: CardinalitySetting): CrashesSurvived {
  return {
    classic: nodes - classic,
    leaderChange: nodes - phase1,
    fast: fast === null ? null : nodes - fast,
    collisionRecovery: fast === null || 2 * fast <= nodes ? null : nodes - Math.max(2 * (nodes - fast) + 1, classic),
  };
}

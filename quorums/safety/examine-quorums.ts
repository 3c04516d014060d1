import type { QuorumModel } from '../model.ts';
import type { NodeSet } from '../node-set.ts';
import { usesFastRounds } from '../systems/fast-rounds.ts';
import { assertMeaningfulSystem } from '../systems/meaningful-system.ts';
import type { QuorumSystem } from '../systems/system.ts';
import { requirementSentence } from './requirement-sentence.ts';
import { type ExaminationLimits, type Meeting, smallestMeeting } from './smallest-meeting.ts';

/** Minimal quorums that should share a node but do not. */
export type Witness =
  | Readonly<{ kind: 'phase-1 misses classic'; phase1: NodeSet; classic: NodeSet }>
  | Readonly<{ kind: 'phase-1 misses two fast'; phase1: NodeSet; fast: NodeSet; otherFast: NodeSet }>
  | Readonly<{ kind: 'two phase-1 do not meet'; phase1: NodeSet; otherPhase1: NodeSet }>
  | Readonly<{ kind: 'two fast do not meet'; fast: NodeSet; otherFast: NodeSet }>;

/** A requirement, and whether the quorums satisfy it. */
export type ExaminedRequirement = Readonly<{
  name: 'phase-1 meets classic' | 'phase-1 meets two fast' | 'two fast meet' | 'two phase-1 meet';
  /** As text: `L + R > N: 7 + 3 = 10 is not > 10`. */
  sentence: string;
  /** Null if the search took too long. */
  holds: boolean | null;
  /**
   * The minimum number of shared nodes; at least 1 if safe. Otherwise 0, or for cardinality systems a negative number, the count
   * of missing members. Null if the search took too long.
   */
  margin: number | null;
}>;

/** The result of `examineQuorums`. */
export type QuorumExamination = Readonly<{
  system: QuorumSystem;
  safety: 'safe' | 'unsafe' | 'undecided';
  requirements: readonly ExaminedRequirement[];
  /** Quorums that violate the first requirement that does not hold; null unless unsafe. */
  witness: Witness | null;
  /** Why the safety is undecided, and what to do; null if it is decided. */
  reason: string | null;
}>;

/**
 * Checks the requirements of Fast Flexible Paxos: every phase-1 quorum shares a node with every classic quorum and, if there are
 * fast rounds, with any two fast quorums, all three in one node. Exact, because it examines the quorums and not only sizes. With
 * `rounds: 'elected'`, any two phase-1 quorums have to share a node too.
 *
 *     examineQuorums({ kind: 'cardinality', nodes: 10, phase1: 8, classic: 3, fast: 7 }).safety   // 'safe'
 *
 * @throws QuorumSettingError for an invalid system
 */
export function examineQuorums(system: QuorumSystem, options: ExaminationLimits & QuorumModel = {}): QuorumExamination {
  assertMeaningfulSystem(system);
  const requirements: ExaminedRequirement[] = [];
  const witnesses: Witness[] = [];
  for (const name of requirementsOf(system, options)) {
    const meeting = meetingOf(name, system, system, options);
    requirements.push(examinedRequirement(name, system, system, meeting));
    const witness = witnessOf(name, meeting);
    if (witness !== null) witnesses.push(witness);
  }
  return { system, ...conclusion(requirements), witness: witnesses[0] ?? null, requirements };
}

/** Two fast quorums that share no node, and so can choose two values in one round; null if there are none. */
export function disjointFastQuorums(
  system: QuorumSystem,
  limits: ExaminationLimits = {},
): Readonly<{ fast: NodeSet; otherFast: NodeSet }> | null {
  assertMeaningfulSystem(system);
  if (!usesFastRounds(system)) return null;
  const witness = witnessOf('two fast meet', meetingOf('two fast meet', system, system, limits));
  return witness?.kind === 'two fast do not meet' ? { fast: witness.fast, otherFast: witness.otherFast } : null;
}

/** Two phase-1 quorums that share no node, and so can elect two leaders of one round; null if none are found. */
export function disjointPhase1Quorums(
  system: QuorumSystem,
  limits: ExaminationLimits = {},
): Readonly<{ phase1: NodeSet; otherPhase1: NodeSet }> | null {
  assertMeaningfulSystem(system);
  const witness = witnessOf('two phase-1 meet', meetingOf('two phase-1 meet', system, system, limits));
  return witness?.kind === 'two phase-1 do not meet'
    ? { phase1: witness.phase1, otherPhase1: witness.otherPhase1 }
    : null;
}

/** The requirements on phase 1 and phase 2 of `system`. */
export function requirementsOf(
  system: QuorumSystem,
  { rounds }: QuorumModel = {},
): readonly ExaminedRequirement['name'][] {
  return [
    'phase-1 meets classic',
    ...(usesFastRounds(system) ? (['phase-1 meets two fast'] as const) : []),
    ...(rounds === 'elected' ? (['two phase-1 meet'] as const) : []),
  ];
}

/** The smallest intersection of the quorums of a requirement, with phase 1 and phase 2 from two systems. */
export function meetingOf(
  name: ExaminedRequirement['name'],
  phase1Of: QuorumSystem,
  phase2Of: QuorumSystem,
  limits: ExaminationLimits,
): Meeting {
  const phase1 = { system: phase1Of, phase: 'phase1' } as const;
  const fast = { system: phase2Of, phase: 'fast' } as const;
  switch (name) {
    case 'phase-1 meets classic':
      return smallestMeeting([phase1, { system: phase2Of, phase: 'classic' }], limits);
    case 'phase-1 meets two fast':
      return smallestMeeting([phase1, fast, fast], limits);
    case 'two phase-1 meet':
      return smallestMeeting([phase1, { system: phase2Of, phase: 'phase1' }], limits);
    case 'two fast meet':
      return smallestMeeting([fast, fast], limits);
  }
}

/** The requirement with its result. */
export function examinedRequirement(
  name: ExaminedRequirement['name'],
  phase1Of: QuorumSystem,
  phase2Of: QuorumSystem,
  meeting: Meeting,
): ExaminedRequirement {
  return {
    name,
    sentence: requirementSentence(name, phase1Of, phase2Of, meeting),
    holds: meeting.kind === 'undecided' ? null : meeting.kind === 'meet',
    margin: meeting.kind === 'undecided' ? null : meeting.members,
  };
}

/** The quorums that violate a requirement; null if it holds or is undecided. */
export function witnessOf(name: ExaminedRequirement['name'], meeting: Meeting): Witness | null {
  if (meeting.kind !== 'apart') return null;
  const [first = 0, second = 0, third = 0] = meeting.quorums;
  switch (name) {
    case 'phase-1 meets classic':
      return { kind: 'phase-1 misses classic', phase1: first, classic: second };
    case 'phase-1 meets two fast':
      return { kind: 'phase-1 misses two fast', phase1: first, fast: second, otherFast: third };
    case 'two phase-1 meet':
      return { kind: 'two phase-1 do not meet', phase1: second, otherPhase1: first };
    case 'two fast meet':
      return { kind: 'two fast do not meet', fast: first, otherFast: second };
  }
}

/** One violated requirement makes the system unsafe; otherwise an undecided one leaves it undecided. */
export function conclusion(
  requirements: readonly ExaminedRequirement[],
): Readonly<Pick<QuorumExamination, 'safety' | 'reason'>> {
  if (requirements.some(({ holds }) => holds === false)) return { safety: 'unsafe', reason: null };
  const open = requirements.find(({ holds }) => holds === null);
  return open === undefined ? { safety: 'safe', reason: null } : { safety: 'undecided', reason: open.sentence };
}

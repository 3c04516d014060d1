import type { QuorumModel } from '../model.ts';
import { assertMeaningfulSystem } from '../systems/meaningful-system.ts';
import { membersOf, nodeNames } from '../systems/nodes.ts';
import { nodesOfBoth, overNodesOrNull } from '../systems/over-nodes.ts';
import type { QuorumSystem } from '../systems/system.ts';
import { type ExaminedRequirement, meetingOf, type QuorumExamination, requirementsOf } from './examine-quorums.ts';

/** Whether nodes with two settings may run at the same time. */
export type SideBySide = Readonly<{
  safety: QuorumExamination['safety'];
  /** Quorums of each setting, with no node that is in all of them. Two of one setting are fast quorums. Null unless unsafe. */
  disjoint: Readonly<Record<'today' | 'candidate', readonly (readonly string[])[]>> | null;
}>;

/** Whether nodes with these two settings may run at the same time, and so lead in any order. The settings may have different nodes. */
export function safetySideBySide(
  one: QuorumSystem,
  other: QuorumSystem,
  model: QuorumModel = {},
): QuorumExamination['safety'] {
  return examineSideBySide(one, other, model).safety;
}

/** The same, with the quorums that make it unsafe. @throws QuorumSettingError for an invalid system */
export function examineSideBySide(today: QuorumSystem, candidate: QuorumSystem, model: QuorumModel = {}): SideBySide {
  assertMeaningfulSystem(today);
  assertMeaningfulSystem(candidate);
  const nodes = nodesOfBoth(today, candidate);
  const old = overNodesOrNull(today, nodes);
  const next = overNodesOrNull(candidate, nodes);
  if (old === null || next === null) return { safety: 'undecided', disjoint: null };
  type Need = readonly [name: ExaminedRequirement['name'], phase1Of: QuorumSystem, phase2Of: QuorumSystem];
  const ofNext = requirementsOf(next).map((name): Need => [name, old, next]);
  const ofOld = requirementsOf(old).map((name): Need => [name, next, old]);
  // A phase-2 quorum gets the first nodes. That reads best if it belongs to the smaller cluster.
  const needs = nodeNames(today).length < nodeNames(candidate).length ? [...ofOld, ...ofNext] : [...ofNext, ...ofOld];
  if (model.rounds === 'elected') needs.push(['two phase-1 meet', old, next]);
  let safety: SideBySide['safety'] = 'safe';
  for (const [name, phase1Of, phase2Of] of needs) {
    const meeting = meetingOf(name, phase1Of, phase2Of, {});
    if (meeting.kind === 'undecided') safety = 'undecided';
    if (meeting.kind !== 'apart') continue;
    const [first = [], ...others] = meeting.quorums.map((quorum) => membersOf(quorum, nodes));
    const disjoint = phase1Of === old ? { today: [first], candidate: others } : { today: others, candidate: [first] };
    return { safety: 'unsafe', disjoint };
  }
  return { safety, disjoint: null };
}

import type { Picks, QuorumModel } from '../model.ts';
import type { NodeSet } from '../node-set.ts';
import { usesFastRounds } from '../systems/fast-rounds.ts';
import { assertMeaningfulSystem } from '../systems/meaningful-system.ts';
import { membersOf, nodeNames, nodeSetOf } from '../systems/nodes.ts';
import { nodesOfBoth, overNodesOrNull } from '../systems/over-nodes.ts';
import type { QuorumSystem } from '../systems/system.ts';
import type { QuorumExamination } from './examine-quorums.ts';
import { hasWeights, missedPick } from './missed-pick.ts';
import type { QuorumSide } from './quorum-side.ts';
import { smallestMeeting } from './smallest-meeting.ts';

/** Whether nodes with two settings may run at the same time. */
export type SideBySide = Readonly<{
  safety: QuorumExamination['safety'];
  /** Quorums of each setting, with no node that is in all of them. Null unless that makes it unsafe. */
  disjoint: Readonly<Record<End, readonly (readonly string[])[]>> | null;
  /** The rule without which it is not safe. Null: it is not safe anyway, or nothing depends on a rule that the model leaves open. */
  needsPick: Picks | null;
  /** How the pick of a leader makes it unsafe, or how it fails without `needsPick`. Null: no such run was found. */
  missedPick: MissedPick | null;
}>;

/** A learner declares a value chosen in a fast round, and the next leader may propose another one. */
export type MissedPick = Readonly<{
  /** How the leader picks. `any`: it would pick by a threshold, but its setting has no fast quorum. */
  picks: Picks | 'any';
  learner: End;
  /** A fast quorum of the learner. The other nodes vote for another value. */
  voters: readonly string[];
  leader: End;
  /** The nodes that answer the leader. */
  heard: readonly string[];
}>;

type End = 'today' | 'candidate';

/** A setting over the nodes of both settings, and its own nodes among them. */
type Setting = Readonly<{ end: End; system: QuorumSystem; members: NodeSet }>;

const undecided: SideBySide = { safety: 'undecided', disjoint: null, needsPick: null, missedPick: null };

/**
 * Whether nodes with these two settings may run at the same time, and so lead in any order. The settings may have different nodes. If the
 * model does not say how a leader picks, one safe rule is enough; `examineSideBySide` names it.
 */
export function safetySideBySide(
  one: QuorumSystem,
  other: QuorumSystem,
  model: QuorumModel = {},
): QuorumExamination['safety'] {
  return examineSideBySide(one, other, model).safety;
}

/** The same, with what makes it unsafe, or the rule that it needs. @throws QuorumSettingError for an invalid system */
export function examineSideBySide(today: QuorumSystem, candidate: QuorumSystem, model: QuorumModel = {}): SideBySide {
  assertMeaningfulSystem(today);
  assertMeaningfulSystem(candidate);
  const nodes = nodesOfBoth(today, candidate);
  const [old, next] = (['today', 'candidate'] as const).map((end): Setting | null => {
    const own = { today, candidate }[end];
    const system = overNodesOrNull(own, nodes);
    return system && { end, system, members: nodeSetOf(nodeNames(own), nodes) };
  });
  if (!old || !next) return undecided;
  let isOpen = false;
  for (const sides of sidesToMeet(old, next, model, nodeNames(today).length < nodeNames(candidate).length)) {
    const meeting = smallestMeeting(sides, {});
    isOpen ||= meeting.kind === 'undecided';
    if (meeting.kind !== 'apart') continue;
    const quorumsOf = (end: End): readonly (readonly string[])[] =>
      meeting.quorums.filter((_, place) => sides[place]?.end === end).map((quorum) => membersOf(quorum, nodes));
    const disjoint = { today: quorumsOf('today'), candidate: quorumsOf('candidate') };
    // A setting in between can make quorums meet, but it cannot make a threshold fit.
    const missed = model.picks === 'threshold' ? examinePicks(old, next, model).missedPick : null;
    return { safety: 'unsafe', disjoint, needsPick: null, missedPick: missed };
  }
  const byPicks = examinePicks(old, next, model);
  return isOpen && byPicks.safety === 'safe' ? undecided : byPicks;
}

/** Lists the quorums that have to share a node, the simplest reason first. */
function sidesToMeet(
  old: Setting,
  next: Setting,
  { rounds }: QuorumModel,
  isGrowing: boolean,
): readonly (readonly (QuorumSide & Setting)[])[] {
  const side = (setting: Setting, phase: QuorumSide['phase']): QuorumSide & Setting => ({ ...setting, phase });
  // A phase-2 quorum gets the first nodes. That reads best if it belongs to the smaller cluster.
  const [first, second] = isGrowing ? [next, old] : [old, next];
  const bothFast = [side(old, 'fast'), side(next, 'fast')];
  return [
    [side(first, 'phase1'), side(second, 'classic')],
    [side(first, 'phase1'), side(second, 'fast'), side(second, 'fast')],
    [side(second, 'phase1'), side(first, 'classic')],
    [side(second, 'phase1'), side(first, 'fast'), side(first, 'fast')],
    ...(rounds === 'elected' ? [[side(old, 'phase1'), side(next, 'phase1')]] : []),
    bothFast,
    [side(old, 'phase1'), ...bothFast],
    [side(next, 'phase1'), ...bothFast],
  ].filter((sides) => sides.every(({ system, phase }) => phase !== 'fast' || usesFastRounds(system)));
}

function examinePicks(old: Setting, next: Setting, { picks }: QuorumModel): SideBySide {
  const rules = picks === undefined ? (['most-votes', 'threshold'] as const) : [picks];
  const misses = rules.map((rule) => missBetween(old, next, rule));
  const [missed = null] = misses.filter((miss) => miss !== null && miss !== 'undecided');
  const safeRules = rules.filter((_, place) => misses[place] === null);
  const [rule] = safeRules;
  if (rule !== undefined)
    return {
      ...undecided,
      safety: 'safe',
      needsPick: safeRules.length < rules.length ? rule : null,
      missedPick: missed,
    };
  return misses.includes('undecided') ? undecided : { ...undecided, safety: 'unsafe', missedPick: missed };
}

/** A count of votes can fail within one safe setting of zones, a grid or lists, so those also face themselves. */
function missBetween(old: Setting, next: Setting, picks: Picks): MissedPick | null | 'undecided' {
  const nodes = nodeNames(old.system);
  const alone = [old, next].filter(({ system }) => !hasWeights(system)).map((one) => [one, one] as const);
  let found: null | 'undecided' = null;
  for (const [leader, learner] of [[old, next] as const, [next, old] as const, ...alone]) {
    const miss = missedPick(picks, { leader: leader.system, members: leader.members, learner: learner.system });
    if (miss === 'undecided') found = miss;
    if (miss === null || miss === 'undecided') continue;
    return {
      picks: picks === 'threshold' && !usesFastRounds(leader.system) ? 'any' : picks,
      learner: learner.end,
      voters: membersOf(miss.voters & learner.members, nodes),
      leader: leader.end,
      heard: membersOf(miss.heard, nodes),
    };
  }
  return found;
}

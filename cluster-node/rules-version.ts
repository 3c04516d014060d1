import { fullNodeSet } from '#quorums';
import { pickAtOnce } from './mutants/coordinator-mutants.ts';
import { silentNodes } from './protocol/decide.ts';
import { cutByPosition } from './protocol/phase1b-parts.ts';
import { noRound } from './protocol/round.ts';
import type { Rules } from './protocol/rules.ts';

/**
 * The version of a node's rules. A stored run or scenario is replayed with the rules that its nodes had.
 * - 1: A collision is recovered once a phase-1 quorum has reported, and votes in reports do not count for decisions.
 * - 2: Recovery needs only enough reports to determine the pick, votes in reports count, and a new leader ends the fast
 *   rounds below its own. Slow and stalled syncs lengthen the election timeout less. Acceptors grant no lease while another
 *   node holds one. Repeated multi-part reports are split at the same instances, and the parts are shorter. Acceptors
 *   repeat no report after a vote in a higher round. A read index vouches only for decisions that the node knew when it
 *   asked. Nodes ask all other nodes, round-robin, for missed decisions.
 *   A recovery waits only for the nodes that vote, asks only those that will not vote, and its votes also go to the waiting home
 *   nodes. A leader announces the decisions that others report to it, checks which nodes are up before it replaces its own round,
 *   and keeps its round while no node could replace it.
 */
export type RulesVersion = 1 | 2;

export const currentRulesVersion: RulesVersion = 2;

/** The rules of `version`. `rules`: those of the current version, possibly with a deliberate bug. */
export function rulesOfVersion(rules: Rules, version: RulesVersion): Rules {
  if (version === currentRulesVersion) return rules;
  return {
    ...rules,
    // this mutant recovered from fewer reports than the correct rules in version 1, too
    decide: rules.decide === pickAtOnce ? pickAtOnce : afterPhase1(rules.decide),
    settlesCollisions: () => false,
    asksItself: () => true,
    proposesAgain: () => true,
    cutVotes: cutByPosition,
    repeatsReport: () => true,
    votesPerPart: 256,
    nodeToAsk: (turn, others) => turn % others,
    awaited: (_answering, _voting, { nodes }) => fullNodeSet(nodes),
    askedForReports: (missing) => missing,
    recoveryListeners: () => 0,
    announcesReported: () => false,
    isIrreplaceable: () => false,
    checksBeforeNewRound: () => false,
    reportedBallot: () => null,
    mayGrant: () => true,
    vouchesThrough: (instance) => instance,
    openRound: (any, promised) => rules.openRound(any, promised, noRound),
    electionShare: 1,
    timeoutSync: (samples) => samples - Math.floor(samples * 0.99),
  };
}

/** Waits for the reports of a phase-1 quorum. */
function afterPhase1(decide: Rules['decide']): Rules['decide'] {
  return (reports, round, _from, rounds) => {
    const reporters = fullNodeSet(rounds.nodes) & ~silentNodes(reports, rounds.nodes);
    return rounds.familyOf(round).isPhase1(reporters) ? decide(reports, round, noRound, rounds) : 'wait';
  };
}

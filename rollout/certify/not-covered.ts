import type { Capability } from '#interfaces';
import { type QuorumSystem, usesFastRounds } from '#quorums';
import { rowText } from '../measure/measure-results.ts';
import { separatesPhases } from '../measure/observe-phases.ts';
import type { PathResult } from './certificate.ts';
import type { DefinitionRuns } from './definition-runs.ts';
import type { FaultTest } from './fault-tests.ts';

type Coverage = Readonly<{
  candidate: QuorumSystem;
  can: ReadonlySet<Capability>;
  runs: Pick<DefinitionRuns, 'isSimulated' | 'hasFailedPower' | 'rows'>;
  paths: readonly PathResult[];
  /** The tests whose faults are not possible here. */
  leftOut: readonly FaultTest[];
  /** The orders of votes that the claims have not shown. */
  orders: readonly string[];
  hasLeader: boolean;
  hasClaims: boolean;
  hasSmallBudget: boolean;
  /** Why the change was not performed; null: it was one of the tests. */
  whyNoChange: string | null;
}>;

/** What the tests on a definition say nothing about, as sentences for the page. Pure. */
export function notCovered(coverage: Coverage): readonly string[] {
  const { candidate, can, runs, paths, leftOut, orders, hasLeader, hasClaims, whyNoChange } = coverage;
  const isFast = usesFastRounds(candidate);
  return [
    ...paths.map(
      ({ path, sentence, isHidden }) =>
        isHidden === true && `The ${path} with nodes down was not measured: ${sentence}.`,
    ),
    ...leftOut.map(({ what }) => `The test of ${what}: these quorums or this machine do not allow its faults.`),
    ...orders.map((vote) =>
      hasLeader
        ? `A contested pick whose leader has ${vote} itself: such a node was never elected.`
        : `A contested pick whose proposer has ${vote} itself.`,
    ),
    !hasLeader &&
      'Changes of a leader: the definition has no "leader", so the node that got a request counted as its proposer.',
    runs.isSimulated && 'Real nodes: the simulator cannot see races between two system calls.',
    !hasClaims && 'The votes of the nodes: only the answers to clients were checked. Add "claims" to the definition.',
    !can.has('persistence') && 'Crashes and restarts: the definition keeps no data, so no node was restarted.',
    can.has('persistence') &&
      !runs.hasFailedPower &&
      'Power failures, which find writes that were not synced: they need root, and do not work with Compose.',
    whyNoChange !== null && `The change itself: ${whyNoChange}.`,
    ...runs.rows.today.map(
      (row) => row.agrees !== true && `Today's quorums, which the answer does not judge: ${rowText(row)}.`,
    ),
    isFast && 'The worst collision with nodes down: writes came at the same moments, but their votes were not steered.',
    isFast &&
      separatesPhases(candidate) &&
      'Writes with only a classic quorum, in a cluster that has left its fast round before the crashes.',
    coverage.hasSmallBudget &&
      'Faults of disks and links, and the actions of operators: the tests kept to faults that take nodes out of a quorum or replace them. "hunt" tries the others.',
    'Answer times: they were computed, not measured.',
    'The load of your clients, and faults that last longer than the tests.',
  ].filter((sentence) => sentence !== false);
}

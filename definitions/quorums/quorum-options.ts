import { UsageError } from '#foundation';
import type { OptionHelp } from '#harness/plan';
import { type QuorumModel, type QuorumSystem, quorumObjection } from '#quorums';

/** The options of `run` for every system that declares its quorums. */
export const quorumRunOptions: Readonly<Record<'quorums' | 'unsafeQuorums' | 'changeTo', OptionHelp>> = {
  quorums: {
    group: 'Cluster',
    flag: '--quorums <N/L/R/F or file>',
    help: 'sizes such as 5/3/3/4, a JSON file with nodes and quorums, or a zoo.cfg; sets the number of nodes',
  },
  unsafeQuorums: {
    group: 'Cluster',
    flag: '--unsafe-quorums',
    help: 'allow unsafe quorums; does not change how the run is judged',
  },
  changeTo: {
    group: 'Faults',
    flag: '--change-to <N/L/R/F or file>',
    help: 'quorums to which the nodes change, in all steps of the runbook and back; makes quorum-change the default fault, and quorum:scenes plays on nodes with both',
    defaultText: 'random sizes that can run beside the first',
  },
};

/** @throws UsageError unless the quorums are known to be safe */
export function refuseUnsafeQuorums(quorums: QuorumSystem, model: QuorumModel = {}): void {
  const objection = quorumObjection(quorums, model);
  if (objection !== null) throw new UsageError(`the ${objection} For a negative control, add --unsafe-quorums.`);
}

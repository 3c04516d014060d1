import { join } from 'node:path';
import type { Rules } from '#cluster-node';
import { UsageError } from '#foundation';
import { NodeFiles, type RunFiles } from '#harness/stored';
import { paxosRecords } from '../../paxos-launch.ts';
import type { PaxosRunPlan } from '../../plan/paxos-run-plan.ts';
import { recordedOptions } from '../../recorded-node.ts';
import { type NodeReplay, replayNode } from './replay-node.ts';

/** The result of replaying a run, node by node. */
export type RunReplay = Readonly<{
  version: 1;
  directory: string;
  /** Whether every node's inputs were recorded, and every incarnation replayed identically. */
  isSame: boolean;
  nodes: readonly NodeReplay[];
}>;

/**
 * Replays the nodes of a run on processes or containers from their recorded inputs, and compares them step by step. Each incarnation runs
 * the same `Replica`, from the journal as it was at its start. `rules` overrides the rules of the run, to test that a difference is
 * detected.
 * @throws UsageError for a long run
 */
export function replayRun({ directory, nodes }: RunFiles, plan: PaxosRunPlan, rules?: Rules): RunReplay {
  if (plan.takesSnapshots === true) {
    throw new UsageError(
      `${directory}: nodes record no inputs in a long run; use "check" or "shrink" instead of "replay".`,
    );
  }
  const replays = plan.nodes.map((node) => {
    const files = new NodeFiles(join(nodes, node));
    return replayNode({
      node,
      options: recordedOptions(plan, node),
      ...(rules !== undefined && { rules }),
      dataDirectory: files.data,
      traceFile: join(files.directory, paxosRecords.trace),
    });
  });
  const isSame = replays.every(
    ({ lives, problem }) =>
      problem === null && lives.length > 0 && lives.every(({ difference }) => difference === null),
  );
  return { version: 1, directory, isSame, nodes: replays };
}

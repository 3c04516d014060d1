/** Stored runs as `replay` and `shrink` take them. `read-run.ts` loads this file on demand, so that `check` starts without the planner. */

import type { DefinedRunPlan } from '#definitions';
import type { JudgedRun } from '#harness/judge';
import type { RunPlan, TestedSystem } from '#harness/plan';
import { isSupervised } from '#harness/runner';
import type { RepeatableRun } from '#harness/search';
import { loadSystem } from './load-system.ts';

export { repeatablePaxosRun } from '#cluster-node/system';

/** A stored run of a definition, which is loaded when the first plan runs. */
export function repeatableDefinedRun(run: JudgedRun & Readonly<{ plan: DefinedRunPlan }>): RepeatableRun {
  const { source, quorums, isForeign } = run.plan.system;
  let system: Promise<TestedSystem> | undefined;
  const open = async (one: RunPlan) => {
    system ??= loadSystem(source);
    return (await system).open(one);
  };
  // Declared quorums and external containers fix the number of nodes.
  const resize = (one: RunPlan, count: number) =>
    quorums !== undefined || isForeign === true ? null : { ...one, nodes: one.nodes.slice(0, count) };
  return { files: run.files, plan: run.plan, open, resize, isSupervised: isSupervised(run) };
}

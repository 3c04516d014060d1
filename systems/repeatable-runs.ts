/** Stored runs as `replay` and `shrink` take them. `read-run.ts` loads this file on demand, so that `check` starts without the planner. */

import type { DefinedRunPlan } from '#definitions';
import { isSupervised } from '#harness/cluster';
import type { JudgedRun } from '#harness/judge';
import { type RunPlan, simulatedWith, type TestedSystem } from '#harness/plan';
import type { RepeatableRun } from '#harness/search';
import { firstNodes } from '#nemesis';
import { plannedSystem, storedSource } from './load-definition.ts';
import { loadSystem } from './load-system.ts';

export { repeatablePaxosRun } from '#cluster-node/system';

/** A stored run of a definition, which is loaded when the first plan runs. `given`: the value of `--system`. */
export function repeatableDefinedRun(
  run: JudgedRun & Readonly<{ plan: DefinedRunPlan }>,
  given?: string,
): RepeatableRun {
  const { quorums, isForeign, isSetUp, settled } = run.plan.system;
  let system: Promise<TestedSystem> | undefined;
  let source = given;
  const open = async (one: RunPlan) => {
    source ??= storedSource(run.files, run.plan.system.source);
    system ??=
      isSetUp === true || run.plan.firstBuild !== undefined
        ? plannedSystem(run.plan, source)
        : loadSystem(source, settled);
    const plan: DefinedRunPlan = { ...one, system: { ...(one as DefinedRunPlan).system, source } };
    return simulatedWith((await system).open(plan), { repeats: run.files.directory });
  };
  // Declared quorums and external containers fix the number of nodes.
  const resize = (one: RunPlan, count: number) =>
    quorums !== undefined || isForeign === true ? null : { ...one, ...firstNodes(one, count) };
  return { files: run.files, plan: run.plan, open, resize, isSupervised: isSupervised(run), takesSystem: true };
}

import { paxosProfile, withCurrentFields } from '#cluster-node/system';
import type { DefinedRunPlan } from '#definitions';
import { customWorkloadsOf, definedProfile } from '#definitions';
import type { JudgedRun } from '#harness/judge';
import { type RunFiles, readPlan } from '#harness/run';
import { controller, loadDefinition } from './load-definition.ts';

/** A stored run with its system. A plan that names no system is one of the default system. @throws OperatingError RUN_UNREADABLE */
export function readRun(files: RunFiles): JudgedRun {
  const stored = readPlan(files);
  if (!('system' in stored)) {
    const plan = withCurrentFields(stored);
    return { files, plan, profile: paxosProfile(plan) };
  }
  const plan = stored as DefinedRunPlan;
  const custom = async () => customWorkloadsOf((await loadDefinition(plan.system.source)).definition);
  return { files, plan, profile: definedProfile(plan, custom, controller) };
}

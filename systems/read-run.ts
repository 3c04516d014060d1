import type { JudgedRun } from '#harness/judge';
import { type RunFiles, readPlan } from '#harness/run';
import { definedProfile } from './definition/defined-profile.ts';
import { loadDefinition } from './definition/load-definition.ts';
import type { DefinedRunPlan } from './definition/tested-definition.ts';
import { customWorkloadsOf } from './definition/workload-definition.ts';
import { paxosProfile } from './paxos/paxos-profile.ts';
import { withCurrentFields } from './paxos/plan/with-current-fields.ts';

/** A stored run with its system. A plan that names no system is one of the default system. @throws OperatingError RUN_UNREADABLE */
export function readRun(files: RunFiles): JudgedRun {
  const stored = readPlan(files);
  if (!('system' in stored)) {
    const plan = withCurrentFields(stored);
    return { files, plan, profile: paxosProfile(plan) };
  }
  const plan = stored as DefinedRunPlan;
  const custom = async () => customWorkloadsOf((await loadDefinition(plan.system.source)).definition);
  return { files, plan, profile: definedProfile(plan, custom) };
}

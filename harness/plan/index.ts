/**
 * Turns options and a seed into the plan of a run: plain data with the workload and the schedule of faults.
 *
 * Entry point: `prepareRun`; run-options.ts has one entry for each option.
 *
 * Invariant: it starts nothing, and refuses here whatever the system cannot do.
 */

export { type CapableSystem, requireCapabilities } from './capabilities.ts';
export { readDelayTable } from './delay-table-file.ts';
export {
  asksForVirtualTime,
  environmentNames,
  type NodeForm,
  traitsOf,
  usualEnvironment,
} from './environment-traits.ts';
export { imageIn } from './image-name.ts';
export { refuseWithLocks } from './plan-workload.ts';
export { prepareRun } from './prepare-run.ts';
export { presets } from './presets.ts';
export { type RunRequest, runOptions } from './run-options.ts';
export { planOfStored, type RunPlan } from './run-plan.ts';
export { startDateFor, type Validity } from './start-date.ts';
export type { AskedRun, OptionHelp, PlannedTest, SystemPlan, TestedSystem } from './tested-system.ts';
export { simulatedWith } from './tested-system.ts';

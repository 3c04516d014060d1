/**
 * Turns options and a seed into the plan of a run: plain data with the workload and the schedule of faults.
 *
 * Entry point: `prepareRun`; run-options.ts has one entry for each option.
 *
 * Invariant: it starts nothing, and refuses here whatever the system cannot do.
 *
 * - `yaml` reads definitions, suites and test files. Every error names the file and the line.
 */

export { clusterOptions, podVariable } from './adapters/cluster-options.ts';
export { type CapableSystem, requireCapabilities } from './capabilities.ts';
export { readDelayTable } from './delay-table-file.ts';
export {
  asksForVirtualTime,
  environmentNames,
  type NodeForm,
  simulatorName,
  traitsOf,
  usualEnvironment,
} from './environment-traits.ts';
export { faultObstacle, noDataFolder, worksOnlySimulated } from './fault-obstacle.ts';
export { heldFunctions, holdsText, withPortableHolds } from './held-functions.ts';
export { usualAbsences } from './plan-failover.ts';
export { checkPort, planFaults } from './plan-faults.ts';
export { lockWorkloadIn, refuseWithLocks } from './plan-workload.ts';
export { prepareRun } from './prepare-run.ts';
export { presets } from './presets.ts';
export { askedRate, type RunRequest, runOptions } from './run-options.ts';
export {
  loggedNodes,
  planOfStored,
  type RunPlan,
  type StoredPlan,
  storedPlan,
  withoutEarlyEnd,
} from './run-plan.ts';
export { startDateFor, usualStartDate, type Validity } from './start-date.ts';
export {
  type AskedRun,
  type CoverageOption,
  type OptionHelp,
  type PlannedTest,
  type SimulationOptions,
  type SystemPlan,
  simulatedWith,
  type TestedSystem,
} from './tested-system.ts';
export { checked, keyName, type Problem } from './yaml/schema-problems.ts';
export * as is from './yaml/schema-values.ts';
export { YamlValue } from './yaml/yaml-value.ts';

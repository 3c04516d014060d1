export { Cuts } from './cuts.ts';
export { describeFault } from './describe-fault.ts';
export {
  type Fault,
  faultSource,
  faultType,
  injectedKinds,
  isFaultKind,
  kindOfWord,
  namedFaults,
} from './fault-kinds.ts';
export { type FaultPlan, kindsIn, plannedNeeds, plannedWords } from './fault-plan.ts';
export { FaultPlanError } from './fault-plan-error.ts';
export { type FaultNames, type FaultSpec, needsOf, parseFaultSpecs, partsOf } from './fault-spec.ts';
export { clockModeFor } from './faults/clock.ts';
export type { NodeLine } from './faults/fault-type.ts';
export { clientsSender, grudgeLinks, type Link } from './grudge.ts';
export type { NemesisEvent } from './nemesis-event.ts';
export { performSchedule, type SchedulePerformance } from './perform-schedule.ts';
export type { ProgressPrediction } from './predict-progress.ts';
export { predictWindow } from './predict-window.ts';
export { isQuorumVariant, type QuorumVariant, quorumVariants } from './quorum/quorum-variant.ts';
export { type TightKinds, tightKinds } from './quorum/tight-kinds.ts';
export { type FaultStep, planSchedule, type ScheduleRequest } from './schedule.ts';
export { type Target, targetWords } from './target.ts';
export { zonesOfRun } from './zones.ts';

/**
 * `quorum certify` and `quorum measure`: whether a change of quorums is safe to roll out, and what it gains.
 *
 * Entry point: certify/certify.ts.
 *
 * Invariant: it has no objection only if its tests have also convicted the broken controls.
 */

export { type AnswerTime, answerTime } from './certify/answer-time.ts';
export { type Certificate, type Control, type Trial } from './certify/certificate.ts';
export type { StoredCertificate } from './certify/certificate-folder.ts';
export { certifiedText } from './certify/certified-text.ts';
export { type CertifyOptions, certify } from './certify/certify.ts';
export {
  type Change,
  type ChangeMethod,
  changeFiles,
  changeObjection,
  changeOf,
  stepLines,
  stepWords,
} from './certify/change-over.ts';
export { withChangedHosts } from './certify/changed-hosts.ts';
export { commandText } from './certify/command-text.ts';
export { definitionTests } from './certify/definition-tests.ts';
export { longerTests, plainProofs } from './certify/proofs.ts';
export { refuseImpossibleToday } from './certify/refuse-impossible-today.ts';
export { resultOfTest } from './certify/result-of-test.ts';
export { type RunAccount, runAccountOf, summedRuns } from './certify/summed-runs.ts';
export { type Tested, type TestSource, type TestsRequest } from './certify/test-source.ts';
export { complaintOf } from './certify/trial-outcome.ts';
export { builtInHabits } from './measure/crash-figures.ts';
export type { MeasurementContext } from './measure/fresh-clusters.ts';
export { measureCrashes } from './measure/measure-nodes.ts';
export {
  type AvailabilityRow,
  type MeasureResults,
  measuredText,
  namesInWords,
  outcomeOf,
  rowText,
} from './measure/measure-results.ts';
export { observeCluster } from './measure/observe-cluster.ts';
export { planMeasurement } from './measure/plan-measurement.ts';
export type { RolloutTools } from './rollout-tools.ts';

/**
 * `quorum certify` and `quorum measure`: whether a change of quorums is safe to roll out, and what it gains.
 *
 * Entry point: certify/certify.ts.
 *
 * Invariant: it has no objection only if its tests have also convicted the broken controls.
 */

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
export { progressText } from './certify/checklist.ts';
export { commandText } from './certify/command-text.ts';
export { refuseImpossibleToday } from './certify/refuse-impossible-today.ts';
export { needsItsSteps } from './certify/way-of-change.ts';
export { definedSubject } from './defined-subject.ts';
export { type MeasureResults, measuredText } from './measure/measure-results.ts';
export { observeCluster } from './measure/observe-cluster.ts';
export { planMeasurement } from './measure/plan-measurement.ts';
export type { QuorumSubject, SubjectOptions } from './quorum-subject.ts';

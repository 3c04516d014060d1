// A separate module, so that the start of a command loads only these parts of the face, and only when it needs them.
export { consentVariable, endIdleSupervisors, OutsideOfCluster } from '#harness/cluster';

/** The names that only the tests of other parts need. */

export { buildImage, imageId } from '../docker/build-image.ts';
export { asUser, rootsVolume } from '../docker/controller/simulating-container.ts';
export { findEngine, isEngine, unlessRefused } from '../docker/engine.ts';
export { isFilterAgent } from '../docker/filter-agent.ts';
export { baseImages, ensureNodeImage } from '../docker/node-image.ts';
export { removeContainer } from '../docker/remove-cluster.ts';
export { clustersOfThisHost } from '../docker/remove-docker-left-overs.ts';
export { runInContainer } from '../docker/run-in-container.ts';
export { baseImage, systemImage } from '../docker/system-image.ts';
export type { NodeDriver } from '../drivers.ts';
export { findFaketimeLibrary } from '../injectors/clock/faketime.ts';
export { missingClockPatch } from '../injectors/clock/patched-clocks.ts';
export { KubernetesEnvironment } from '../kubernetes/kubernetes-environment.ts';
export type { PodApi } from '../kubernetes/pod-api.ts';
export { PodCluster } from '../kubernetes/pod-cluster.ts';
export { logTail } from '../log-file.ts';
export { LogTimer } from '../log-times.ts';
export { NodeLog } from '../node-log.ts';
export { OutputByLife } from '../output-by-life.ts';
export { freePort } from '../process/local-ports.ts';
export { ProcessEnvironment } from '../process/process-environment.ts';
export { OwnedPods } from '../remote/owned-pods.ts';
export { roleRules } from '../remote/rights.ts';
export { ignoredSettings } from '../simulated/ignored-settings.ts';
export { keepScripts } from '../simulated/keep-scripts.ts';

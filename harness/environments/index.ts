/**
 * Where nodes run: as processes, in Docker, from Compose, in pods or in the simulator. Each has a thin driver below one `Node`.
 *
 * Entry point: `start` of an `Environment`, which gives the cluster of cluster.ts.
 *
 * Invariant: all that a cluster creates is removed on every way out, or else by the next run.
 */

export { adminPortsOf } from './admin-ports.ts';
export { AssertionFiles, assertionRecords, withAssertionVariables } from './assertion-files.ts';
export { buildOf } from './compose/built-images.ts';
export { type ComposeFile, type ComposeService, instancesOf } from './compose/compose-file.ts';
export type { FoundNode } from './compose/external-node-names.ts';
export { composeRemedy, externalNodeNames, findCompose, readProject } from './compose/index.ts';
export { mountOf, socketObjection } from './compose/mounts.ts';
export { listedMappings, listedPorts } from './compose/ports.ts';
export { imageOrigin, namedServices } from './compose/project-nodes.ts';
export type { ProjectSource, UserProject } from './compose/read-project.ts';
export { roleServices } from './compose/role-services.ts';
export { unneededServices } from './compose/side-services.ts';
export { storedFiles } from './compose/stored-files.ts';
export { CannotSimulate, moveEarlyToSimulate, whyNoSimulatingContainer } from './docker/controller/cannot-simulate.ts';
export { consent, consentFile, consentVariable, rememberConsent } from './docker/controller/consent.ts';
export { engineWithVirtualRuns } from './docker/controller/engine-with-virtual-runs.ts';
export { runInController } from './docker/controller/run-in-controller.ts';
export { DockerEnvironment } from './docker/docker-environment.ts';
export { engineOrThrow } from './docker/engine.ts';
export type { Engine } from './docker/index.ts';
export {
  existingNodeImage,
  findEngine,
  isEngine,
  missingTunnels,
  reachContainers,
  workingPacketFilter,
} from './docker/index.ts';
export { exitText, mayFailMappedFiles } from './exit.ts';
export { imageSettings } from './images/image-settings.ts';
export { OutsideOfCluster } from './kubernetes/index.ts';
export { clusterOptions } from './kubernetes/pod-api.ts';
export { keepFailingRun } from './kubernetes/remote-pod-api.ts';
export { hasProc, runDirectories } from './left-overs/index.ts';
export { NodeFiles } from './node-files.ts';
export { restartRule, serviceSettings } from './simulated/compose-settings.ts';
export { endIdleSupervisors, missingSupervision, SupervisedEnvironment } from './simulated/index.ts';
export { simulationObjection } from './simulated/simulation-objection.ts';

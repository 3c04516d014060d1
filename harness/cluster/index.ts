/**
 * Starts nodes, and injects faults into them. Each environment has a thin driver below one `Node`.
 *
 * Entry point: `environmentNamed`, and then `start`, which gives the cluster of cluster.ts. `superviseRun` starts a simulation.
 *
 * Invariant: all that a cluster creates is removed on every way out, or else by the next run.
 *
 * - `process` has child processes, with a proxy on each link. Each is recorded when it starts, so that a later run can end it.
 * - `docker` has containers. A holder owns the network of each node, so its address and rules survive a restart.
 * - `docker/builds` keeps the caches of the builder from giving one build the files of another.
 * - `compose` has the containers that we do not create ourselves. The real Compose reads the file.
 * - `simulated` has the drivers that run in the simulated controller. Nothing there depends on real time or on the machine.
 * - `kubernetes` runs inside the cluster. It has no credentials, and asks the user's machine for every pod.
 * - `remote` runs on the user's machine, which obeys no pod: it reads no file and creates no pod that it did not decide on.
 * - `costs` reads what real nodes use from /proc, without their help.
 * - `left-overs` ends only a process that a run has recorded, and whose identity still matches.
 * - `injectors` has `NodeFaultInjector`, with one entry for each kind of fault. A probe observes the cluster, and never trusts the success of
 *   a command. A fault reaches only the clocks and the disk of its node. A tracer dies with the controller, and its node with the tracer.
 *   `injectors/in-memory` is for nodes that are objects in this process.
 */

export { adminPortsOf } from './admin-ports.ts';
export { AssertionFiles, withAssertionVariables } from './assertion-files.ts';
export { checkMachine } from './check-machine.ts';
export { composeSources } from './compose/compose-build.ts';
export { missingCompose } from './compose/compose-command.ts';
export type { ComposeFile } from './compose/compose-file.ts';
export { externalNodeNames, type FoundNode } from './compose/external-node-names.ts';
export { isWithin, mountOf, realFolder } from './compose/mounts.ts';
export { listedMappings, listedPorts } from './compose/ports.ts';
export { namedServices } from './compose/project-nodes.ts';
export { type ProjectSource, readProject, type UserProject } from './compose/read-project.ts';
export { changedServices } from './compose/service-variants.ts';
export { type StackService, stackService } from './compose/stack-service.ts';
export { storedFiles } from './compose/stored-files.ts';
export { unfitServices } from './compose/unfit-services.ts';
export { filesOfBuild, folderSources } from './docker/builds/build-sources.ts';
export { withoutStepKeys } from './docker/builds/isolated-build.ts';
export { isolatedCheckout } from './docker/builds/isolated-checkout.ts';
export type { EngineTrial } from './docker/check-engine.ts';
export { askConsent } from './docker/controller/ask-consent.ts';
export { CannotSimulate, moveEarlyToSimulate, whyNoSimulatingContainer } from './docker/controller/cannot-simulate.ts';
export { consent, consentVariable } from './docker/controller/consent.ts';
export { engineWithVirtualRuns } from './docker/controller/engine-with-virtual-runs.ts';
export { runInController } from './docker/controller/run-in-controller.ts';
export { DockerEnvironment } from './docker/docker-environment.ts';
export { type Engine, engineOrThrow } from './docker/engine.ts';
export { runLabel } from './docker/labels.ts';
export { missingTunnels } from './docker/relay/relayed-links.ts';
export { runInContainer } from './docker/run-in-container.ts';
export { TaggedImages } from './docker/tagged-images.ts';
export {
  checkedEnvironment,
  defaultEnvironment,
  environmentFor,
  environmentNamed,
  faultsOfPlan,
  refuseMissingFaults,
} from './environment-named.ts';
export { mayAnswerSigterm } from './exit.ts';
export { buildImages } from './images/build-images.ts';
export { contextDigest } from './images/context-digest.ts';
export { cachedImage } from './images/image-cache.ts';
export { archiveIdentity, imageIdentity } from './images/image-identity.ts';
export { imageIn } from './images/image-name.ts';
export { imagesForWorker } from './images/images-for-worker.ts';
export { TracedCalls } from './injectors/calls/traced-calls.ts';
export { missingTracing } from './injectors/calls/tracing-remedy.ts';
export { clockObstacleIn } from './injectors/clock/patched-clocks.ts';
export { missingDisks } from './injectors/disk/disk-remedy.ts';
export { SimFaultInjector, unsimulatedKinds } from './injectors/in-memory/sim-fault-injector.ts';
export { MessageGate } from './injectors/links/message-gate.ts';
export { supportedFaults } from './injectors/supported-faults.ts';
export { waitOnClock } from './injectors/wait-on-clock.ts';
export { OutsideOfCluster } from './kubernetes/kubernetes-environment.ts';
export { keepFailingRun } from './kubernetes/remote-pod-api.ts';
export { findLeftOvers } from './left-overs/find-left-overs.ts';
export { PrivateFolder } from './left-overs/private-folder.ts';
export { removeAllLeftOvers } from './left-overs/remove-all-left-overs.ts';
export { runDirectories } from './left-overs/remove-left-overs.ts';
export { removeAbandonedCheckouts, ScratchCheckout } from './left-overs/scratch-checkout.ts';
export { NodeListeners } from './node-listeners.ts';
export { NodeNotReady } from './node-not-ready.ts';
export { DialledOutside } from './outside-watch.ts';
export { listsScriptsVariable } from './process/loaded-scripts.ts';
export { RefusedCluster } from './refused-cluster.ts';
export { checkNamespace } from './remote/check-namespace.ts';
export { JobPod } from './remote/job-pod.ts';
export type { ClusterAccess } from './remote/kubectl.ts';
export { LeasedJob } from './remote/leased-job.ts';
export { type ListedPod, podState } from './remote/pod-state.ts';
export { ReceivedRuns } from './remote/received-runs.ts';
export { refused } from './remote/refused.ts';
export { runInCluster } from './remote/run-in-cluster.ts';
export { secretVariables } from './remote/secret-variables.ts';
export { sentFiles } from './remote/sent-files.ts';
export { openWorkerPlace } from './remote/worker-place.ts';
export type { Requirement } from './requirement.ts';
export { serviceSettings } from './simulated/compose-settings.ts';
export { controlOnce, onceVariable } from './simulated/control-once.ts';
export { ControllerEvents } from './simulated/controller-events.ts';
export { scriptLimits } from './simulated/keep-scripts.ts';
export {
  type ControllerMessage,
  type EarlyEnd,
  isSupervised,
  NotSimulated,
  SpinBesideHold,
  superviseRun,
} from './simulated/supervise-run.ts';
export { missingSupervision, SupervisedEnvironment } from './simulated/supervised-environment.ts';
export { supervisedInterferences } from './simulated/supervised-faults.ts';
export { endIdleSupervisors } from './simulated/supervisor-process.ts';
export { startWatchdog } from './watchdog/watchdog.ts';
export { withNodeLog } from './with-node-log.ts';

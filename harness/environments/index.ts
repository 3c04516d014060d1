export { adminPortsOf } from './admin-ports.ts';
export { AssertionFiles, assertionRecords, withAssertionVariables } from './assertion-files.ts';
export { missingTracing, TracedCalls, tryTracing } from './calls/index.ts';
export type { ClockedNode, ClockSetting } from './clock/index.ts';
export { ClockFault, readClocks, tryClockPatch } from './clock/index.ts';
export { composeRemedy, externalNodeNames, findCompose } from './compose/index.ts';
export { engineWithVirtualRuns } from './docker/controller/engine-with-virtual-runs.ts';
export { runInController } from './docker/controller/run-in-controller.ts';
export { DockerEnvironment } from './docker/docker-environment.ts';
export { engineOrThrow } from './docker/engine.ts';
export type { Engine } from './docker/index.ts';
export {
  ensureNodeImage,
  findEngine,
  isEngine,
  missingTunnels,
  reachContainers,
  workingPacketFilter,
} from './docker/index.ts';
export { exitText, mayFailMappedFiles } from './exit.ts';
export type { Injectors, PreparedFault } from './faults/begun-faults.ts';
export { BegunFaults } from './faults/begun-faults.ts';
export type { FaultyNode, NodeLife } from './faults/faulty-node.ts';
export type { NodeFaultParts, NodeObservation } from './faults/node-fault.ts';
export { combineObservations } from './faults/node-fault.ts';
export { QuorumChangeFault } from './faults/quorum-change-fault.ts';
export { QuorumChanger } from './faults/quorum-changer.ts';
export { RestartFault } from './faults/restart-fault.ts';
export { StarveFault } from './faults/starve-fault.ts';
export { supportedFaults } from './faults/supported-faults.ts';
export { waitOnClock } from './faults/wait-on-clock.ts';
export { OutsideOfCluster } from './kubernetes/index.ts';
export { clusterOptions } from './kubernetes/pod-api.ts';
export { keepFailingRun } from './kubernetes/remote-pod-api.ts';
export { hasProc, runDirectories } from './left-overs/index.ts';
export { LinkFault } from './links/link-fault.ts';
export { MessageGate } from './links/message-gate.ts';
export { PartitionFault } from './links/partition-fault.ts';
export { NodeFiles } from './node-files.ts';
export { missingSupervision, SupervisedEnvironment } from './simulated/index.ts';

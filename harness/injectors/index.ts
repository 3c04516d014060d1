/**
 * Injects, probes and heals each kind of fault, on the nodes of any environment. `nemesis/faults` plans the same kinds, and
 * docs/contributing/faults.md pairs the files.
 *
 * Entry point: `NodeFaultInjector`, which has one entry for each kind.
 *
 * Invariant: a probe observes the cluster, and never trusts the success of a command.
 */

export type { Injectors, PreparedFault } from './begun-faults.ts';
export { BegunFaults } from './begun-faults.ts';
export { missingTracing, TracedCalls, tryTracing } from './calls/index.ts';
export type { ClockedNode, ClockSetting } from './clock/index.ts';
export { ClockFault, readClocks, tryClockPatch } from './clock/index.ts';
export { missingDisks } from './disk/index.ts';
export type { FaultyNode, NodeLife } from './faulty-node.ts';
export { LinkFault } from './links/link-fault.ts';
export { MessageGate } from './links/message-gate.ts';
export { PartitionFault } from './links/partition-fault.ts';
export type { NodeFaultParts, NodeObservation } from './node-fault.ts';
export { combineObservations } from './node-fault.ts';
export { QuorumChangeFault } from './quorum-change-fault.ts';
export { QuorumChanger } from './quorum-changer.ts';
export { RestartFault } from './restart-fault.ts';
export { StarveFault } from './starve-fault.ts';
export { supportedFaults } from './supported-faults.ts';
export { waitOnClock } from './wait-on-clock.ts';

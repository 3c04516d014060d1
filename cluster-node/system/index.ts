/**
 * The built-in node as a system under test: its options, its nodes and clients, and the audit of its journals.
 *
 * Entry point: `paxosTest`.
 *
 * Invariant: the harness reaches it only through the interfaces that every other system has.
 */

export { type PaxosStatus, roundText } from './ask-node.ts';
export { type AuditedPaxosPlan, kindOfRound } from './audit/audit-paxos.ts';
export { checkJournals } from './audit/check-journals.ts';
export type { PaxosFacts } from './audit/paxos-facts.ts';
export { type Call, callsByName, seenCommand } from './audit/witness/calls.ts';
export { TrafficCollector } from './audit/witness/seen-traffic.ts';
export { trafficFile, trafficHead, trafficText } from './audit/witness/seen-traffic-file.ts';
export { changeQuorums } from './change/change-quorums.ts';
export { completionOf } from './completion-of.ts';
export { operationOf } from './operation-of.ts';
export { paxos, paxosTest } from './paxos.ts';
export { readPaxosFiles } from './paxos-files.ts';
export { paxosLaunch } from './paxos-launch.ts';
export { paxosProfile } from './paxos-profile.ts';
export { paxosQuorums, paxosSubject } from './paxos-subject.ts';
export { type PaxosSettings, paxosContact, paxosSystem } from './paxos-system.ts';
export { quorumOptions } from './plan/paxos-options.ts';
export { paxosRunOptions } from './plan/paxos-request.ts';
export type { PaxosRunPlan } from './plan/paxos-run-plan.ts';
export { readPaxosPlan } from './plan/paxos-run-plan.ts';
export { planPaxos } from './plan/plan-paxos.ts';
export { planQuorums } from './plan/plan-quorums.ts';
export { preparePaxosRun } from './plan/prepare-paxos-run.ts';
export { askedVariants, type VariantOptions, variantNames } from './plan/protocol-variants.ts';
export { wantedMutants } from './plan/wanted-mutants.ts';
export { optionsOf, RecordedNode } from './recorded-node.ts';
export { replayRun } from './replay/nodes/replay-run.ts';
export { replayText } from './replay/nodes/replay-text.ts';

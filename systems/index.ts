export { checkClaims } from './claims/check-claims.ts';
export {
  canRunInContainers,
  type DefinedSystemParts,
  definedSystem,
  foreignNodes,
} from './definition/defined-system.ts';
export type { SystemDefinition } from './definition/definition.ts';
export { type LoadedDefinition, loadDefinition } from './definition/load-definition.ts';
export { neededQuorums } from './definition/needed-nodes.ts';
export { ownFaultsOf } from './definition/own-faults.ts';
export { ownWorkloads } from './definition/own-workloads.ts';
export type { PlannedDefinition } from './definition/planned-definition.ts';
export { readSecrets } from './definition/secrets.ts';
export type { HistoryJudge, WorkloadDefinition } from './definition/workload-definition.ts';
export { type Fields, YamlValue } from './file/yaml-value.ts';
export { type Finding, findingArguments, findingOptions, findings } from './findings.ts';
export { knownSystems } from './known-systems.ts';
export { majorities } from './majority.ts';
export { type PaxosStatus, roundText } from './paxos/ask-node.ts';
export type { PaxosFacts } from './paxos/audit/paxos-facts.ts';
export { SightingCollector } from './paxos/audit/witness/sightings.ts';
export { sightingsFile, sightingsText } from './paxos/audit/witness/sightings-file.ts';
export { type ClientNumbers, clientOfProcess } from './paxos/client-of-process.ts';
export { completionOf } from './paxos/completion-of.ts';
export { openingBalance } from './paxos/data-types.ts';
export { eventsBytes, eventsFile } from './paxos/diagram/events-file.ts';
export { realRunEvents } from './paxos/diagram/real-run-events.ts';
export { operationOf } from './paxos/operation-of.ts';
export { type PaxosFiles, readPaxosFiles } from './paxos/paxos-files.ts';
export { type PaxosSettings, type PaxosSteering, paxosContact, paxosSystem } from './paxos/paxos-system.ts';
export type { GivenOption } from './paxos/plan/paxos-options.ts';
export type { PaxosPlan, ProtocolName } from './paxos/plan/paxos-plan.ts';
export { type PaxosRequest, paxosDefaults, quorumRunDefaults } from './paxos/plan/paxos-request.ts';
export { planPaxos } from './paxos/plan/plan-paxos.ts';
export { planQuorums } from './paxos/plan/plan-quorums.ts';
export { readQuorumSystem, readQuorums } from './paxos/plan/quorums-file.ts';
export { recordedOptions } from './paxos/recorded-node.ts';
export { paxosSteering } from './paxos/steering/paxos-steering.ts';
export {
  auditRun,
  drawViolation,
  type SystemPlan,
  systemOptions,
  systemsCommand,
  systemTitle,
} from './planned-system.ts';

export { auditDefinedClaims, claimQuorums } from './audit-defined.ts';
export { checkClaims } from './claims/check-claims.ts';
export type { ClaimFacts } from './claims/claim-facts.ts';
export { claimVerdicts } from './claims/claim-verdicts.ts';
export { type ContestedPicks, contestedText, noContestedPicks, pickKinds } from './claims/contested-picks.ts';
export { instanceAtFault, instanceVotes } from './claims/instance-votes.ts';
export { tightEvidence } from './claims/tight-evidence.ts';
export { declaredQuorums, quorumsArgument } from './declared-quorums.ts';
export { definedProfile } from './defined-profile.ts';
export { canRunInContainers, definedSystem } from './defined-system.ts';
export {
  DefiniteFailure,
  defineSystem,
  NotConnected,
  type Session,
  type Settings,
  type SystemDefinition,
} from './definition.ts';
export { definitionIn, type LoadedDefinition } from './definition-file.ts';
export { loadDriver } from './driver.ts';
export { advertisedAddress, giveUp, listeningPort, requireProgram, writeLines } from './local-form.ts';
export { majorities } from './majority.ts';
export { checkedDefinition } from './module-definition.ts';
export { unpassable } from './plan-declared-quorums.ts';
export { quorumRunOptions, refuseUnsafeQuorums } from './quorum-options.ts';
export { readQuorumSystem, readQuorums } from './quorums-file.ts';
export { elementsIn, type Micro, sqlTransactions } from './sql-transactions.ts';
export { systemOf } from './system-of.ts';
export { type Answer, TcpConnection } from './tcp-connection.ts';
export {
  capabilitiesOf,
  type DefinedRunPlan,
  type DefinitionOptions,
  definitionOptions,
  testedDefinition,
} from './tested-definition.ts';
export { type WatchEvent, watchSession } from './watch-session.ts';
export { customWorkloadsOf } from './workload-definition.ts';

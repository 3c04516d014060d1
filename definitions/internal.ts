export { type Breach, claimViolations } from '#checker';
export { loadSetUp, plannedSetUp, type SetUpOptions, setUpOptions, workOfSetUp } from './antithesis/set-up-system.ts';
export { type CheckedClaims, checkRunClaims } from './audit/check-run-claims.ts';
export { logPattern } from './audit/log-pattern.ts';
export { capabilitiesOf } from './capabilities-of.ts';
export { checkClaims } from './claims/check-claims.ts';
export { type ClaimFacts, type VoteFacts, voteFacts } from './claims/claim-facts.ts';
export { claimVerdicts } from './claims/claim-verdicts.ts';
export type { Election } from './claims/claimed-run.ts';
export { type ContestedPicks, contestedText, noContestedPicks, pickKinds } from './claims/contested-picks.ts';
export { firstViolation, instanceAtFault, instanceVotes } from './claims/instance-votes.ts';
export { tightEvidence } from './claims/tight-evidence.ts';
export { loadDriver } from './clients/driver.ts';
export { clientOfRequest, requestIdOf } from './clients/request-id.ts';
export { within } from './clients/session-endpoint.ts';
export { elementsIn, type Micro, sqlTransactions } from './clients/sql-transactions.ts';
export { type Answer, TcpConnection } from './clients/tcp-connection.ts';
export { type WatchEvent, watchSession } from './clients/watch-session.ts';
export { definedProfile } from './defined-profile.ts';
export {
  DefiniteFailure,
  defineSystem,
  NotConnected,
  type Session,
  type Settings,
  type SystemDefinition,
} from './definition.ts';
export { definitionIn, type LoadedDefinition, loadYamlReader } from './definition-file.ts';
export { addressedService } from './look/addressed-service.ts';
export { healthRequest } from './look/health-request.ts';
export { type LookPlace, lookAt, reportedSettings } from './look/look-at.ts';
export type { Settled } from './look/settled.ts';
export { watchCluster } from './look/watch-cluster.ts';
export { loadMaelstrom } from './maelstrom/load-maelstrom.ts';
export { maelstromProfile } from './maelstrom/maelstrom-profile.ts';
export { type MaelstromOptions, maelstromRun } from './maelstrom/maelstrom-run.ts';
export { isMaelstromSource } from './maelstrom/node-program.ts';
export { networkLogName } from './maelstrom/traffic.ts';
export { credentials } from './marks/credentials.ts';
export { addressOf, curlLine, type PastedRequest } from './marks/curl-line.ts';
export { keepSecrets, secretsFolder } from './marks/kept-secrets.ts';
export { lineText } from './marks/line-text.ts';
export { randomValues, shownValues } from './marks/random-values.ts';
export { withFields } from './marks/request-fields.ts';
export { usable } from './marks/usable.ts';
export { definedSystem } from './nodes/defined-system.ts';
export { firstBuildObstacle } from './nodes/first-build.ts';
export { advertisedAddress, giveUp, listeningPort, requireProgram, writeLines } from './nodes/local-form.ts';
export { ownImage } from './nodes/node-origins.ts';
export { holdsCode } from './nodes/program-files.ts';
export { readSecrets } from './nodes/secrets.ts';
export { composeSources, projectSources, secretsOfRun } from './nodes/secrets-of-run.ts';
export { sharedLaunch } from './nodes/shared-launch.ts';
export { effectiveSettings, storedSetting } from './nodes/stored-settings.ts';
export { changeMethodOf, isProcedure, withImpliedSettings } from './quorums/change-method.ts';
export { declaredQuorums, quorumsArgument } from './quorums/declared-quorums.ts';
export { majorities } from './quorums/majority.ts';
export { unpassable } from './quorums/plan-declared-quorums.ts';
export { whyUnchangeable } from './quorums/plan-rolling-change.ts';
export { quorumModelOf } from './quorums/quorum-model.ts';
export { quorumRunOptions, refuseUnsafeQuorums } from './quorums/quorum-options.ts';
export { impliedModel, readQuorumSystem, readQuorums, zooCfgNamed } from './quorums/quorums-file.ts';
export { settingsOnWay } from './quorums/settings-on-way.ts';
export { type StatedQuorums, statedQuorums } from './quorums/stated-quorums.ts';
export { declaresMembers } from './roles/declared-roles.ts';
export { checkedDefinition } from './schema/checked-definition.ts';
export { takenNames } from './schema/role-rules.ts';
export { atPrimary, findPrimary, haveOnePrimary } from './speaks/at-primary.ts';
export type { BundledClient, Login, NodeWithLogin, Promises, Server } from './speaks/bundled-client.ts';
export { type Reported, type ReportedByNode, ServerSettings } from './speaks/server-settings.ts';
export { type Spoken, spokenCluster } from './speaks/spoken-cluster.ts';
export type { SpokenSystem } from './speaks/spoken-systems.ts';
export { withBundledClient } from './speaks/with-bundled-client.ts';
export { storedOwnWorkload } from './stored-own-workload.ts';
export { originOfLaunch } from './system-build.ts';
export { systemOf } from './system-of.ts';
export type { TestedDefinition } from './tested-definition.ts';
export {
  type DefinedRunPlan,
  definitionOptions,
  launchOf,
  testedDefinition,
} from './tested-definition.ts';
export { withChecksOf } from './with-checks-of.ts';
export { withClientsOf } from './with-clients-of.ts';
export { customWorkloadsOf } from './workload-definition.ts';
export { HttpConnection } from './yaml/http-connection.ts';

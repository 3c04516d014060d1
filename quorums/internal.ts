// The parts of the quorum algebra that the other folders of this project use. Programs import `index.ts`.
export { type CardinalitySetting, QuorumSettingError, settingText } from './cardinality.ts';
export { changeSteps, pickNeededBy } from './change/change-steps.ts';
export { type Procedure, type ProcedureStep, procedureSteps } from './change/procedure-steps.ts';
export { availability, availabilityOfWrites } from './costs/availability.ts';
export { collisionProbability } from './costs/collision-probability.ts';
export { type CrashTolerance, crashTolerance } from './costs/crash-tolerance.ts';
export { type DelaysMs, expectedLatencies, type Geography, type Latency } from './costs/latency.ts';
export { type MessageCosts, messageCosts } from './costs/message-costs.ts';
export { dominatedBy, paretoSettings, safeSettings } from './costs/pareto-settings.ts';
export { pathTest, type QuorumPath } from './costs/quorum-paths.ts';
export { expectedWaitingTimes } from './costs/waiting-time.ts';
export { type WriteCase, type WriteNeeds, writesSurvive, writesTest } from './costs/writes-survive.ts';
export { stoppedWithout, writesStoppedWithout } from './costs/zone-losses.ts';
export type {
  Contender,
  Counterexample,
  CounterexampleRound,
  CounterexampleStep,
} from './counterexample/counterexample.ts';
export { counterexampleOf } from './counterexample/counterexample-of.ts';
export {
  cardinalityFamily,
  eitherFamily,
  familyOf,
  type QuorumFamily,
  type QuorumTest,
  withFrontNodes,
} from './family.ts';
export { fromLamport, largestClassicCrashes, largestFastCrashes, toLamport } from './lamport.ts';
export type { Picks, QuorumModel, Rounds, Settable } from './model.ts';
export { nearestSafeSettings, smallestClassic, smallestFast } from './nearest-safe-settings.ts';
export { nearestSafeSystem } from './nearest-safe-system.ts';
export { fullNodeSet, type NodeSet, nodeSetNodesMax, nodeSetSize } from './node-set.ts';
export { looksLikeSetting, parseSetting } from './parse-setting.ts';
export { quorumObjection } from './quorum-objection.ts';
export { checkSetting } from './requirement.ts';
export { asListed } from './safety/as-listed.ts';
export { closestQuorums } from './safety/closest-quorums.ts';
export {
  disjointPhase1Quorums,
  type ExaminedRequirement,
  examineQuorums,
  type QuorumExamination,
  type Witness,
} from './safety/examine-quorums.ts';
export { examineRounds, type RoundPair, type RoundsExamination } from './safety/examine-rounds.ts';
export { minimalSets } from './safety/minimal-sets.ts';
export { passThrough } from './safety/pass-through.ts';
export type { QuorumPhase } from './safety/quorum-side.ts';
export { examineSideBySide, type MissedPick, type SideBySide, safetySideBySide } from './safety/side-by-side.ts';
export type { ExaminationLimits } from './safety/smallest-meeting.ts';
export { whyUnsettable } from './settable.ts';
export { usesFastRounds, withoutFast } from './systems/fast-rounds.ts';
export { majorityOf } from './systems/groups.ts';
export { assertMeaningfulSystem } from './systems/meaningful-system.ts';
export { allAboard, evenNodes, majority, singleton } from './systems/named-systems.ts';
export { membersOf, nodeNames, nodeSetOf } from './systems/nodes.ts';
export { nodesOfBoth, overNodes } from './systems/over-nodes.ts';
export { parseQuorumSystem, parseRoundFamilies } from './systems/parse-quorum-system.ts';
export { quorumFamily } from './systems/quorum-family.ts';
export type { CardinalitySystem, ExplicitSystem, QuorumSystem, ZoneRule, ZoneSystem } from './systems/system.ts';
export { systemJson } from './systems/system-json.ts';
export { systemText } from './systems/system-text.ts';
export { parseZoneList, type Zone } from './zones.ts';
export { type MovedServer, movedServers, reusedAddresses } from './zookeeper/moved-servers.ts';
export { looksLikeZooCfg, parseZooCfg, type ZooCfg } from './zookeeper/parse-zoo-cfg.ts';
export { type ReconfigRequest, reconfigRequest } from './zookeeper/reconfig-request.ts';
export { serverId, zooKeeperSetting } from './zookeeper/zookeeper-setting.ts';

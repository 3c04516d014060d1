export { checkRunClaims } from './check-run-claims.ts';
export { checkClaims } from './claims/check-claims.ts';
export type { ClaimFacts } from './claims/claim-facts.ts';
export { declaredQuorums, quorumsArgument } from './definition/declared-quorums.ts';
export { canRunInContainers, definedSystem } from './definition/defined-system.ts';
export type { SystemDefinition } from './definition/definition.ts';
export { loadDefinition } from './definition/load-definition.ts';
export { checkedDefinition } from './definition/module-definition.ts';
export { findingsVerdict, findingText } from './finding-report.ts';
export { findings, type PublishedBug } from './findings.ts';
export { knownSystems } from './known-systems.ts';
export { loadSystem, systemOptions } from './load-system.ts';
export { majorities } from './majority.ts';
export type { PaxosFacts } from './paxos/audit/paxos-facts.ts';
export { rowsDefault } from './paxos/diagram/diagram-options.ts';
export { explorationVerdicts, exploreWithin } from './paxos/explore/explore-within.ts';
export type { ScopeOptions } from './paxos/explore/plan-exploration.ts';
export { exploredNodesMax, planExploration } from './paxos/explore/plan-exploration.ts';
export { planVariant } from './paxos/explore/plan-variant.ts';
export { findRun } from './paxos/hunt/find-run.ts';
export type { HuntPlace } from './paxos/hunt/perform-hunt.ts';
export { performHunt } from './paxos/hunt/perform-hunt.ts';
export type { HuntOptions } from './paxos/hunt/plan-hunt.ts';
export { huntDefaults, planHunt } from './paxos/hunt/plan-hunt.ts';
export type { ScenarioOptions } from './paxos/hunt/scenario-options.ts';
export { scenarioFlags } from './paxos/hunt/scenario-options.ts';
export { changeQuorums } from './paxos/measure/change-quorums.ts';
export { leaderAmong, putLeaderInPlace } from './paxos/measure/led-cluster.ts';
export { measureQuorums } from './paxos/measure/measure-quorums.ts';
export { paxosTest } from './paxos/paxos.ts';
export { type ListeningLine, paxosLaunch } from './paxos/paxos-launch.ts';
export { paxosContact, paxosSystem } from './paxos/paxos-system.ts';
export { paxosRunOptions } from './paxos/plan/paxos-request.ts';
export type { PaxosRunPlan } from './paxos/plan/paxos-run-plan.ts';
export { preparePaxosRun } from './paxos/plan/prepare-paxos-run.ts';
export { askedVariants, variantNames } from './paxos/plan/protocol-variants.ts';
export { wantedMutants } from './paxos/plan/wanted-mutants.ts';
export type { BreakTarget } from './paxos/replay/break/break-target.ts';
export { printedTarget } from './paxos/replay/break/break-target.ts';
export {
  breakResultText,
  nothingToBreak,
  sweepsText,
  targetSvg,
  targetsText,
} from './paxos/replay/break/break-text.ts';
export { targetInFile, targetsOf } from './paxos/replay/break/find-targets.ts';
export { runTargets } from './paxos/replay/break/run-targets.ts';
export type { Sweep } from './paxos/replay/break/sweep.ts';
export { sweepUnsafeSettings } from './paxos/replay/break/sweep.ts';
export { mutantsOnCluster } from './paxos/replay/play/mutants-on-cluster.ts';
export { playOnCluster, refuseUnplayable, triesText } from './paxos/replay/play/play-on-cluster.ts';
export { playedText } from './paxos/replay/play/played-report.ts';
export type { ReplayOptions } from './paxos/replay/replay.ts';
export { replay } from './paxos/replay/replay.ts';
export { shrinkRun } from './paxos/shrink/shrink-run.ts';
export { shrunkReport, shrunkSvg, shrunkText, sizeText } from './paxos/shrink/shrunk-report.ts';
export { paxosSimulation } from './paxos/simulated/paxos-simulation.ts';
export { readQuorums } from './quorums-file.ts';
export { readRun } from './read-run.ts';
export { repeatableRun } from './repeatable-run.ts';
export type { FindingReport } from './reproduce-finding.ts';
export type { CertifyOptions } from './rollout/certify/certify.ts';
export { certifiedText, certify } from './rollout/certify/certify.ts';
export { measureNodes } from './rollout/measure/measure-nodes.ts';
export { type MeasureResults, measuredText } from './rollout/measure/measure-results.ts';
export { planMeasurement } from './rollout/measure/plan-measurement.ts';
export { testSourceOf } from './test-source-of.ts';
export { tryFinding } from './try-finding.ts';

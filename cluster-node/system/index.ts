/**
 * The built-in node as a system under test: its options, its nodes and clients, and the audit of its journals.
 *
 * Entry point: `paxosTest`.
 *
 * Invariant: the harness reaches it only through the interfaces that every other system has.
 */

export { checkJournals } from './audit/check-journals.ts';
export type { PaxosFacts } from './audit/paxos-facts.ts';
export { builtInTools } from './built-in-tools.ts';
export { rowsDefault } from './diagram/diagram-options.ts';
export { explorationVerdicts, exploreWithin } from './explore/explore-within.ts';
export { exploredNodesMax, planExploration, type ScopeOptions } from './explore/plan-exploration.ts';
export { planVariant } from './explore/plan-variant.ts';
export { findRun } from './hunt/find-run.ts';
export { type HuntContext, performHunt } from './hunt/perform-hunt.ts';
export { type HuntOptions, huntDefaults, planHunt } from './hunt/plan-hunt.ts';
export { type ScenarioOptions, scenarioFlags } from './hunt/scenario-options.ts';
export { changeQuorums } from './measure/change-quorums.ts';
export { leaderAmong, putLeaderInPlace } from './measure/led-cluster.ts';
export { paxos, paxosTest } from './paxos.ts';
export { paxosLaunch } from './paxos-launch.ts';
export { paxosProfile } from './paxos-profile.ts';
export { paxosContact, paxosSystem } from './paxos-system.ts';
export { paxosRunOptions } from './plan/paxos-request.ts';
export type { PaxosRunPlan } from './plan/paxos-run-plan.ts';
export { preparePaxosRun } from './plan/prepare-paxos-run.ts';
export { askedVariants, variantNames } from './plan/protocol-variants.ts';
export { wantedMutants } from './plan/wanted-mutants.ts';
export { type BreakTarget, printedTarget } from './replay/break/break-target.ts';
export { breakResultText, nothingToBreak, sweepsText, targetSvg, targetsText } from './replay/break/break-text.ts';
export { targetInFile, targetsOf } from './replay/break/find-targets.ts';
export { runTargets } from './replay/break/run-targets.ts';
export { type Sweep, sweepUnsafeSettings } from './replay/break/sweep.ts';
export { mutantsOnCluster } from './replay/play/mutants-on-cluster.ts';
export { playOnCluster, refuseUnplayable, triesText } from './replay/play/play-on-cluster.ts';
export { playedText } from './replay/play/played-report.ts';
export { repeatablePaxosRun } from './replay/repeatable-paxos-run.ts';
export { type ReplayOptions, replay } from './replay/replay.ts';
export { sizeText } from './replay/scenario-lines.ts';
export { shrinkRun } from './shrink/shrink-run.ts';
export { shrunkReport, shrunkSvg, shrunkText } from './shrink/shrunk-report.ts';
export { paxosSimulation } from './simulated/paxos-simulation.ts';

/**
 * Plays the schedule of messages that breaks an unsafe quorum system to simulated built-in nodes.
 *
 * Entry point: `breakInSimulator`.
 *
 * Invariant: the nodes follow the real protocol, and only the messages are steered.
 */

export { breakInSimulator, simulatedFingerprint } from './break-in-simulator.ts';
export { counterexampleScenario } from './counterexample-scenario.ts';
export { describeSteps } from './describe-steps.ts';
export {
  counterexampleFingerprint,
  type Evidence,
  type Fingerprint,
  type FingerprintMatch,
  matchFingerprint,
} from './fingerprint.ts';

import { breakInSimulator, describeSteps, type Fingerprint, type SimScenario } from '#cluster-node/simulator';
import { nodeNames, type QuorumSystem, systemJson } from '#quorums';
import type { ScheduleStep } from './schedule-of-counterexample.ts';

/** A scenario that breaks its quorums, and the fingerprint of its violation. */
export type BreakTarget = Readonly<{
  scenario: SimScenario;
  fingerprint: Fingerprint;
  /** The scenario as a message schedule; null if it was read from a file. */
  steps: readonly ScheduleStep[] | null;
}>;

/** A target as `--json` prints it, with its scenario in the file format. */
export type PrintedTarget = Readonly<{
  version: 1;
  system: QuorumSystem;
  nodes: readonly string[];
  onBrokenPick: 'stop' | 'choose';
  because: string;
  steps: readonly ScheduleStep[] | null;
  sentences: readonly string[];
  fingerprint: Fingerprint;
  scenario: object;
}>;

export function printedTarget({ scenario, fingerprint, steps }: BreakTarget): PrintedTarget {
  const { system, onBrokenPick, because } = scenario;
  return {
    version: 1,
    system,
    nodes: nodeNames(system),
    onBrokenPick,
    because,
    steps,
    sentences: describeSteps(scenario, breakInSimulator(scenario)),
    fingerprint,
    scenario: { ...scenario, system: systemJson(system) },
  };
}

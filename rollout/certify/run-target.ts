import { quorumsArgument } from '#definitions';
import { invariant } from '#foundation';
import type { FixedOptions } from '#harness/hunt';
import { environmentNames, type PlannedTest, type RunRequest, type TestedSystem, traitsOf } from '#harness/plan';
import { planTests } from '#harness/runner';
import { NamedQuorums } from '#nemesis';
import { examineQuorums, type QuorumSystem } from '#quorums';
import type { CertifyOptions } from './certify.ts';

/** What all runs of one certification have in common. `system`: the definition as the user named it. */
export type RunTarget = Pick<CertifyOptions, 'set' | 'image' | 'environment'> &
  Readonly<{ system: string; tested: TestedSystem; workload: string; firstSeed: number; hasLeader: boolean }>;

/** Plans a run with these quorums, safe or not. Starts nothing. @throws UsageError */
export function planOf(target: RunTarget, quorums: QuorumSystem, more: RunRequest): PlannedTest {
  const [test] = planTests(target.tested, { ...more, ...requestOf(target, quorums) });
  invariant(test !== undefined, 'one run is planned');
  return test;
}

/** These quorums with the names of all nodes, also of those that only propose. */
export function namedQuorums(target: RunTarget, quorums: QuorumSystem): NamedQuorums {
  const { plan, system } = planOf(target, quorums, { nemesis: 'none' });
  return new NamedQuorums(plan.nodes, system.quorums);
}

/** The options of every run with these quorums. */
export function requestOf({ workload, set, image, environment }: RunTarget, quorums: QuorumSystem): FixedOptions {
  return {
    workload,
    quorums: quorumsArgument(quorums),
    ...(!isSafe(quorums) && { unsafeQuorums: true }),
    ...(set !== undefined && { set }),
    ...(image !== undefined && { image }),
    ...(environment !== undefined && { environment }),
  };
}

/** The command line of the same run, without its faults. */
export function runArguments(
  { system, workload, set = [], image, environment }: RunTarget,
  quorums: QuorumSystem,
): readonly string[] {
  return [
    'run',
    workload,
    '--system',
    system,
    ...(environment === undefined ? [] : ['--environment', environment]),
    ...(image === undefined ? [] : ['--image', image]),
    ...set.flatMap((setting) => ['--set', setting]),
    '--quorums',
    quorumsArgument(quorums),
    ...(isSafe(quorums) ? [] : ['--unsafe-quorums']),
  ];
}

/** The environment that simulates its nodes, if their definition allows one. */
export function simulatorOf({ tested }: RunTarget): string | undefined {
  return environmentNames.find((name) => traitsOf(name).isVirtual && tested.runsIn(name));
}

function isSafe(quorums: QuorumSystem): boolean {
  return examineQuorums(quorums).safety === 'safe';
}

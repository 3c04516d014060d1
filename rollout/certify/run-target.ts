import { quorumsArgument } from '#definitions';
import { askedSeed, invariant, UsageError } from '#foundation';
import { environmentNamed, faultsOfPlan, missingSupervision } from '#harness/cluster';
import { type PlannedTest, type RunRequest, simulatorName } from '#harness/plan';
import { planTests } from '#harness/run';
import type { FixedOptions } from '#harness/search';
import type { Capability } from '#interfaces';
import { NamedQuorums } from '#nemesis';
import { examineQuorums, type QuorumModel, type QuorumSystem } from '#quorums';
import type { QuorumSubject } from '../quorum-subject.ts';
import type { CertifyOptions } from './certify.ts';

/** What all runs of one certification have in common. */
export type RunTarget = QuorumSubject &
  Pick<CertifyOptions, 'image' | 'environment'> &
  Readonly<{ firstSeed: number; hasLeader: boolean }>;

/** Draws the seed if the options have none. Starts nothing. @throws UsageError if the options or the quorums do not fit the system */
export function runTarget(
  subject: QuorumSubject,
  candidate: QuorumSystem,
  { image, environment, seed }: CertifyOptions,
): RunTarget {
  const target = {
    ...subject,
    ...(image !== undefined && { image }),
    ...(environment !== undefined && { environment }),
    firstSeed: askedSeed(seed),
    hasLeader: false,
  };
  const { plan } = planOf(target, candidate, { nemesis: 'none' });
  return { ...target, hasLeader: capabilitiesIn(target, candidate, plan.environment).has('leader') };
}

/** What the nodes offer in this environment. @throws UsageError */
export function capabilitiesIn(target: RunTarget, quorums: QuorumSystem, environment: string): ReadonlySet<Capability> {
  return target.tested.plan({ ...requestOf(target, quorums), nemesis: 'none', environment }, target.workload).can;
}

/** Plans a run with these quorums, safe or not. Starts nothing. @throws UsageError */
export function planOf(
  target: RunTarget,
  quorums: QuorumSystem,
  more: RunRequest & Readonly<{ changeTo?: string }>,
): PlannedTest {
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
export function requestOf(
  { workload, set, image, environment, model }: RunTarget,
  quorums: QuorumSystem,
): FixedOptions {
  return {
    workload,
    quorums: quorumsArgument(quorums),
    ...(!isSafe(quorums, model) && { unsafeQuorums: true }),
    ...(set.length > 0 && { set }),
    ...(image !== undefined && { image }),
    ...(environment !== undefined && { environment }),
  };
}

/** The command line of the same run, without its faults. */
export function runArguments(
  { system, workload, set, image, environment, model }: RunTarget,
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
    ...(isSafe(quorums, model) ? [] : ['--unsafe-quorums']),
  ];
}

/** Those values of `--nemesis` that these quorums and this machine allow. */
export async function possibleFaults(
  target: RunTarget & Readonly<{ environment: string }>,
  quorums: QuorumSystem,
  faults: readonly string[],
): Promise<readonly string[]> {
  const possible: string[] = [];
  for (const nemesis of faults) {
    try {
      const { plan, profile } = planOf(target, quorums, { nemesis });
      await environmentNamed(target.environment, faultsOfPlan(plan), profile);
      possible.push(nemesis);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
    }
  }
  return possible;
}

/**
 * The environment that simulates its nodes, if their definition and this machine allow one. It is for simulations that the user has not
 * asked for, which are no reason to move the command into a privileged container.
 */
export function simulatorOf({ tested, hasOwnSimulator }: RunTarget): string | undefined {
  return tested.runsIn(simulatorName) && (hasOwnSimulator || missingSupervision() === null) ? simulatorName : undefined;
}

/** Why nodes that play no scenes themselves get none in the simulator either, with the remedy. */
export function whyUnsimulated({ tested, hasOwnSimulator }: RunTarget): string {
  if (hasOwnSimulator) return 'scripted faults take their place on these nodes';
  if (!tested.runsIn(simulatorName)) return 'they need the simulator, which cannot run this definition';
  return missingSupervision() === null
    ? 'that needs --environment sim'
    : 'this machine cannot simulate, and "ballotproof doctor" says why';
}

/**
 * Whether the software always counts a majority. Such a change asks nothing of its protocol that its makers have not planned for, so the
 * tests spend less on the protocol itself.
 */
export function hasSmallBudget({ model: { settable = 'sizes' } }: RunTarget): boolean {
  return settable !== 'sizes';
}

/** Whether the quorums are safe, and a run can be planned with them. */
export function runsWith(target: RunTarget, quorums: QuorumSystem): boolean {
  try {
    planOf(target, quorums, { nemesis: 'none' });
  } catch (error) {
    if (error instanceof UsageError) return false;
    throw error;
  }
  return isSafe(quorums, target.model);
}

function isSafe(quorums: QuorumSystem, model: QuorumModel): boolean {
  return examineQuorums(quorums, model).safety === 'safe';
}

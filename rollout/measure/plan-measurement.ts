import { quorumsArgument } from '#definitions';
import { UsageError } from '#foundation';
import { environmentNamed } from '#harness/cluster';
import { type PlannedTest, requireCapabilities, usualEnvironment } from '#harness/plan';
import { planTests, prepareTests } from '#harness/run';
import { type QuorumModel, type QuorumSystem, systemText } from '#quorums';
import type { ZonesKept } from '#quorums/report';
import type { CertifyOptions } from '../certify/certify.ts';
import type { QuorumSubject } from '../quorum-subject.ts';
import type { MeasurementContext } from './fresh-clusters.ts';
import { measureNodes } from './measure-nodes.ts';
import type { MeasureResults } from './measure-results.ts';

/** The options of `quorum measure`. The functions parse a part of them, and throw a `UsageError` if it is wrong or missing. */
type MeasurementRequest = Readonly<{
  options: Pick<CertifyOptions, 'environment' | 'seed' | 'set' | 'image' | 'store'>;
  namesQuorums: boolean;
  quorums: () => QuorumSystem;
  zonesOf: (quorums: QuorumSystem, model: QuorumModel) => ZonesKept | null;
  say: (line: string) => void;
}>;

/** Returns the function that measures a system, by default with its own quorums. Starts nothing. @throws UsageError */
export async function planMeasurement(
  subject: QuorumSubject,
  { options: { store, ...options }, namesQuorums, quorums, zonesOf, say }: MeasurementRequest,
): Promise<(place: MeasurementContext) => Promise<MeasureResults>> {
  const { tested, workload, model, logsVotes } = subject;
  const request = {
    ...options,
    ...(namesQuorums && { quorums: quorumsArgument(quorums()) }),
    workload,
    nemesis: 'none',
  };
  // The capabilities that matter here are the same everywhere.
  const { name, can } = tested.plan({ workload, environment: usualEnvironment(tested), ...options }, workload);
  requireCapabilities({ name, can }, ['known-quorums'], 'quorum measure');
  const [test] = await prepareTests(tested, request, { store, say });
  if (test === undefined) throw new UsageError(`${subject.system} cannot be planned.`);
  const traits = { hasLeader: can.has('leader'), logsVotes };
  const { plan, profile } = test;
  const environment = await environmentNamed(
    plan.environment,
    traits.hasLeader ? ['kill'] : ['kill', 'pause'],
    profile,
  );
  const system = subject.quorumsOf(plan);
  const zones = zonesOf(system, model);
  say(`availability of ${systemText(system)} with ${profile.name}, on ${plan.environment}, seed ${plan.seed}`);
  const testWith = (other: QuorumSystem): PlannedTest => {
    const same = {
      ...request,
      environment: plan.environment,
      seed: String(plan.seed),
      quorums: quorumsArgument(other),
    };
    return planTests(tested, same)[0] ?? test;
  };
  return async (place) => ({
    ...(await measureNodes({ test, testWith, system, model, environment, traits, ...place })),
    zones,
  });
}

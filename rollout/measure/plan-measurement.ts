import {
  capabilitiesOf,
  type DefinedRunPlan,
  declaredQuorums,
  type LoadedDefinition,
  quorumModelOf,
  quorumsArgument,
  systemOf,
} from '#definitions';
import { UsageError } from '#foundation';
import { environmentNamed } from '#harness/cluster';
import { type PlannedTest, requireCapabilities } from '#harness/plan';
import { planTests, prepareTests } from '#harness/run';
import { votingNodes } from '#nemesis';
import { type QuorumSystem, systemText } from '#quorums';
import type { MeasurementRequest, RolloutTools } from '../rollout-tools.ts';
import { measureNodes } from './measure-nodes.ts';

/** Plans the measurement of a definition, by default with its own quorums. Starts nothing. @throws UsageError */
export async function planMeasurement(
  loaded: LoadedDefinition,
  { options: { store, ...options }, namesQuorums, quorums, zonesOf, say }: MeasurementRequest,
): ReturnType<RolloutTools['planMeasurement']> {
  const { name, source, definition } = loaded;
  const workloads = Object.keys(definition.workloads);
  const request = {
    ...options,
    ...(namesQuorums && { quorums: quorumsArgument(quorums()) }),
    workload: workloads.includes('register') ? 'register' : (workloads[0] ?? 'register'),
    nemesis: 'none',
  };
  const can = capabilitiesOf(definition, options.environment ?? 'process'); // this one is the same everywhere
  requireCapabilities({ name, can }, ['known-quorums'], 'quorum measure');
  const tested = await systemOf(loaded);
  const [test] = await prepareTests(tested, request, { store, say });
  if (test === undefined) throw new UsageError(`${source} cannot be planned.`);
  const { plan, profile } = test;
  const environment = await environmentNamed(
    plan.environment,
    can.has('leader') ? ['kill'] : ['kill', 'pause'],
    profile,
  );
  const system = quorumsOf(test);
  const model = quorumModelOf(definition);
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
    ...(await measureNodes({ test, testWith, system, model, environment, ...place })),
    zones,
  });
}

/** The declared quorums, or else majorities. */
function quorumsOf({ plan }: PlannedTest): QuorumSystem {
  const nodes = votingNodes(plan).length;
  const majority = Math.floor(nodes / 2) + 1;
  const majorities = { kind: 'cardinality', nodes, phase1: majority, classic: majority, fast: null } as const;
  return declaredQuorums((plan as DefinedRunPlan).system) ?? majorities;
}

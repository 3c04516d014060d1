import type { LoadedDefinition } from '#definitions';
import {
  capabilitiesOf,
  type DefinedRunPlan,
  type DefinitionOptions,
  declaredQuorums,
  quorumsArgument,
  systemOf,
} from '#definitions';
import { UsageError } from '#foundation';
import { type PlannedTest, requireCapabilities } from '#harness/plan';
import { environmentNamed, prepareTests, type TestRequest } from '#harness/runner';
import type { QuorumSystem } from '#quorums';
import type { NodesMeasurement } from './measure-nodes.ts';

/** `quorums`: null for those of the definition. */
export type MeasurementRequest = Pick<TestRequest, 'environment' | 'seed'> &
  Partial<Pick<DefinitionOptions, 'set' | 'image'>> &
  Readonly<{ loaded: LoadedDefinition; quorums: QuorumSystem | null; store: string; say: (line: string) => void }>;

/** Plans the measurement of a definition. Starts nothing. @throws UsageError */
export async function planMeasurement({
  loaded,
  quorums,
  store,
  say,
  ...options
}: MeasurementRequest): Promise<Pick<NodesMeasurement, 'test' | 'system' | 'environment'>> {
  const { name, source, definition } = loaded;
  const can = capabilitiesOf(definition, options.environment ?? 'process'); // these two are the same everywhere
  requireCapabilities({ name, can }, ['known-quorums', 'leader'], 'quorum measure');
  const workloads = Object.keys(definition.workloads);
  const request = {
    ...options,
    ...(quorums !== null && { quorums: quorumsArgument(quorums) }),
    workload: workloads.includes('register') ? 'register' : (workloads[0] ?? 'register'),
    nemesis: 'none',
  };
  const [test] = await prepareTests(await systemOf(loaded), request, { store, say });
  if (test === undefined) throw new UsageError(`${source} cannot be planned.`);
  return {
    test,
    system: quorumsOf(test),
    environment: await environmentNamed(test.plan.environment, ['kill'], test.profile),
  };
}

/** The declared quorums, or else majorities. */
function quorumsOf({ plan }: PlannedTest): QuorumSystem {
  const nodes = plan.nodes.length;
  const majority = Math.floor(nodes / 2) + 1;
  const majorities = { kind: 'cardinality', nodes, phase1: majority, classic: majority, fast: null } as const;
  return declaredQuorums((plan as DefinedRunPlan).system) ?? majorities;
}

import { composeSources, type DefinedRunPlan, type Settled, secretsOfRun, systemOf, withClientsOf } from '#definitions';
import type { TestedSystem } from '#harness/plan';
import { loadDefinition } from './load-definition.ts';

/**
 * The nodes of the definition at `source`, which is that of an earlier commit, with the clients and checks of the one at `today`. That path
 * is absolute. `set`: the settings of the test. Starts nothing. @throws UsageError
 */
export async function commitSystem(
  source: string,
  today: string,
  { set, settled }: Readonly<{ set: Readonly<Record<string, string>>; settled: Settled | undefined }>,
): Promise<TestedSystem> {
  const old = await loadDefinition(source, { settled });
  const now = await loadDefinition(today, { beside: old, settled });
  const testedSecrets = secretsOfRun(now, { set, nodes: [], composed: await composeSources(now.name, now.definition) });
  const system = await systemOf({
    ...old,
    definition: withClientsOf(old.definition, now.definition, set),
    testedSecrets,
  });
  // The controller of a simulation loads both definitions again.
  const withChecks = (plan: DefinedRunPlan): DefinedRunPlan => ({
    ...plan,
    system: { ...plan.system, checksOf: { source: today, set, hasClients: true } },
  });
  return { ...system, open: (plan) => system.open(withChecks(plan as DefinedRunPlan)) };
}

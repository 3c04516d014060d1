/** The controller of a simulated run of a definition. The supervisor starts it. */
import { controlSimulation } from '#harness/runner';
import { loadDefinition } from './definition/load-definition.ts';
import type { DefinedRunPlan } from './definition/tested-definition.ts';
import { testedDefinition } from './definition/tested-definition.ts';
import { observeCluster } from './rollout/measure/observe-cluster.ts';

await controlSimulation(
  async (stored) => {
    const plan = stored as DefinedRunPlan;
    return testedDefinition(await loadDefinition(plan.system.source)).open(plan);
  },
  (plan) => ('observation' in plan ? observeCluster : null),
);
process.exit(0); // also if a client has left something open

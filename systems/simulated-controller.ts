/** The controller of a simulated run of a definition. The supervisor starts it. */

import { type DefinedRunPlan, testedDefinition } from '#definitions';
import { controlSimulation } from '#harness/runner';
import { observeCluster } from '#rollout';
import { loadDefinition } from './load-definition.ts';

await controlSimulation(
  async (stored) => {
    const plan = stored as DefinedRunPlan;
    return testedDefinition(await loadDefinition(plan.system.source)).open(plan);
  },
  (plan) => ('observation' in plan ? observeCluster : null),
);
process.exit(0); // also if a client has left something open

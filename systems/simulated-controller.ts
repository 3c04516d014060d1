/**
 * The controller of a simulated run of a definition. Its arguments are the definition and the working directory. The supervisor either starts
 * it as a traced process, or imports it once and calls `controlInside` for each run.
 */

import { setFlagsFromString } from 'node:v8';
import { type DefinedRunPlan, loadYamlReader, watchCluster, workOfSetUp } from '#definitions';
import { orElse } from '#foundation';
import { controlSimulation } from '#harness/run';
import { observeCluster } from '#rollout';
import { linkToSupervisor, type SupervisorLink } from '#simulator';
import { plannedSystem } from './load-definition.ts';

const isInSupervisor = process.pid === 1;

if (isInSupervisor)
  await loadYamlReader(); // no module can be loaded during a run
else {
  // WebAssembly, as in `fetch`, must not compile in other threads either. These flags invalidate cached code, so they come after the imports.
  setFlagsFromString('--wasm-num-compilation-tasks=0 --no-wasm-async-compilation --no-wasm-tier-up');
  await control(process.argv.slice(2));
  process.exit(0); // also if a client has left something open
}

export function controlInside(args: readonly string[], link: SupervisorLink): Promise<void> {
  linkToSupervisor(link);
  return control(args);
}

function control([source = '', folder = '.']: readonly string[]): Promise<void> {
  process.env['BALLOTPROOF_WARNED'] = 'all'; // the command has loaded the definition before
  orElse(() => process.chdir(folder), undefined);
  return controlSimulation(
    async (stored, secrets) => {
      const plan = stored as DefinedRunPlan;
      return (await plannedSystem(plan, source, secrets)).open(plan);
    },
    (stored) => {
      const plan = stored as DefinedRunPlan;
      if (plan.system.isSetUp === true) return workOfSetUp(plan);
      if ('look' in plan) return watchCluster;
      return 'observation' in plan ? observeCluster : null;
    },
  );
}

/** The controller of a simulated run of a definition. The supervisor starts it with the definition and the working directory. */

import { setFlagsFromString } from 'node:v8';
import { type DefinedRunPlan, workOfSetUp } from '#definitions';
import { orElse } from '#foundation';
import { controlSimulation } from '#harness/runner';
import { observeCluster } from '#rollout';
import { plannedSystem } from './load-definition.ts';

// WebAssembly, as in `fetch`, must not compile in other threads either. These flags invalidate cached code, so they come after the imports.
setFlagsFromString('--wasm-num-compilation-tasks=0 --no-wasm-async-compilation --no-wasm-tier-up');

const [source = '', folder = '.'] = process.argv.slice(2);
process.env['BALLOTPROOF_WARNED'] = 'all'; // the command has loaded the definition before
orElse(() => process.chdir(folder), undefined);

await controlSimulation(
  async (stored) => {
    const plan = stored as DefinedRunPlan;
    return (await plannedSystem(plan, source)).open(plan);
  },
  (stored) => {
    const plan = stored as DefinedRunPlan;
    if (plan.system.isSetUp === true) return workOfSetUp(plan);
    return 'observation' in plan ? observeCluster : null;
  },
);
process.exit(0); // also if a client has left something open

import { hiddenSecrets } from '#foundation';
import type { RunPlan } from '#harness/plan';
import { type RunExecution, startCluster } from '#harness/run';
import { type StoredRun, storeJson } from '#harness/stored';
import type { Look, System } from '#interfaces';
import { equalNodes } from '#nemesis';
import { type LookRequest, watchServices } from './watch-services.ts';
import { writtenPath } from './written-path.ts';

/** With `settings`, it starts the nodes as a run does, and only asks them for their settings. */
export type LookPlan = RunPlan & Readonly<{ look: LookRequest | 'settings' }>;

/** The work of the controller for a look. It leaves what it has seen as the observations of `run`. */
export async function watchCluster(run: StoredRun, execution: RunExecution): Promise<void> {
  const system = watchedSystem(execution.system, (execution.plan as LookPlan).look, run);
  const cluster = await startCluster(run, { ...execution, system }, execution.stop);
  await cluster[Symbol.asyncDispose]();
}

/** For a `LookRequest`, no service is a node yet, so each may end. */
export function watchedSystem(given: System, request: LookPlan['look'], { files }: StoredRun): System {
  if (request === 'settings')
    return {
      ...given,
      prepare: async (first, signal) => storeJson(files.observations, await given.askSettings?.(first, signal)),
    };
  const { firstSteps: _first, roleSteps: _ofRoles, ...system } = given;
  const hidden = (text: string): string => hiddenSecrets(text, system.secrets ?? {});
  const watch: Look['watch'] = async (services, signal) => {
    const seen = (await watchServices(request, services, signal)).map((one) => ({
      ...one,
      // A redirect may lead to a path with a secret.
      requests: one.requests.filter(({ path }) => one.paths.includes(path) || writtenPath(hidden(path), []) === path),
      logTail: hidden(one.logTail),
    }));
    storeJson(files.observations, seen);
  };
  return { ...system, ...equalNodes([]), look: { services: request.services.map(({ name }) => name), watch } };
}

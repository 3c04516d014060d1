import { hiddenSecrets, writeJson } from '#foundation';
import type { RunPlan } from '#harness/plan';
import { type RunExecution, startCluster } from '#harness/run';
import type { StoredRun } from '#harness/stored';
import type { Look, System } from '#interfaces';
import { equalNodes } from '#nemesis';
import { type LookRequest, watchServices } from './watch-services.ts';
import { writtenPath } from './written-path.ts';

export type LookPlan = RunPlan & Readonly<{ look: LookRequest }>;

/** The work of the controller for a look. It leaves the seen services as the observations of `run`. */
export async function watchCluster(run: StoredRun, execution: RunExecution): Promise<void> {
  const system = watchedSystem(execution.system, (execution.plan as LookPlan).look, run);
  const cluster = await startCluster(run, { ...execution, system }, execution.stop);
  await cluster[Symbol.asyncDispose]();
}

/** No service is a node yet, so each may end. */
export function watchedSystem(given: System, request: LookRequest, { files }: StoredRun): System {
  const { firstSteps: _first, roleSteps: _ofRoles, ...system } = given;
  const hidden = (text: string): string => hiddenSecrets(text, system.secrets ?? {});
  const watch: Look['watch'] = async (services, signal) => {
    const seen = (await watchServices(request, services, signal)).map((one) => ({
      ...one,
      // A redirect may lead to a path with a secret.
      requests: one.requests.filter(({ path }) => one.paths.includes(path) || writtenPath(hidden(path), []) === path),
      logTail: hidden(one.logTail),
    }));
    writeJson(files.observations, seen);
  };
  return { ...system, ...equalNodes([]), look: { services: request.services.map(({ name }) => name), watch } };
}

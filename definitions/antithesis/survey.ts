/** Which services hold test commands, and which are jobs, shows only when they run. So a set-up starts once before its runs are planned. */
import { rmdirSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { orElse } from '#foundation';
import type { PlannedTest } from '#harness/plan';
import { createRun, readJson, type StoredRun, writeJson } from '#harness/run';
import { type RunExecution, superviseRun, timeStamp } from '#harness/runner';
import { isSuccess, SetUpServices } from './set-up-services.ts';
import { startSetUp } from './test-set-up.ts';

/** `lasting`: the services that have not ended as a job does. */
export type Survey = Readonly<{ lasting: readonly string[]; holders: readonly string[] }>;

/** The time that jobs get after the signal. */
const jobsMs = 10_000;

/** Simulates the services of `test`. The run's directory stays only if it fails, because the error names its logs. @throws UsageError */
export async function survey(given: PlannedTest, store: string): Promise<Survey> {
  const test = withoutNodes({ ...given, plan: Object.assign({ isSurvey: true }, given.plan) });
  const run = createRun({ storeDirectory: store, plan: test.plan }, 'set-up', timeStamp(new Date()));
  const never = new AbortController().signal;
  await superviseRun(run, { ...test, stop: never, abandon: never, observe: () => undefined });
  const found = readJson(run.files.observations) as Survey;
  rmSync(run.files.directory, { recursive: true });
  orElse(() => rmdirSync(dirname(run.files.directory)), undefined);
  return found;
}

/** The work of the simulated controller for a survey. */
export async function surveyServices(run: StoredRun, execution: RunExecution): Promise<void> {
  using services = new SetUpServices();
  await using cluster = await startSetUp(run, withoutNodes(execution), services);
  await cluster.clock.sleep(jobsMs);
  const lasting = services.all.filter(({ exits }) => !exits.some(isSuccess)).map(({ name }) => name);
  writeJson(run.files.observations, { lasting, holders: services.holders } satisfies Survey);
}

/** No service is a node yet, so each may end. */
function withoutNodes<Test extends PlannedTest>(test: Test): Test {
  return { ...test, system: { ...test.system, nodes: [] } };
}

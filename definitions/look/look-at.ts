import { rmdirSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { foundSecrets, invariant, OperatingError, orElse, readJson, timeStamp, UsageError } from '#foundation';
import { environmentNamed, externalNodeNames, isSupervised, readProject, superviseRun } from '#harness/cluster';
import type { PlannedTest } from '#harness/plan';
import { prepareTests } from '#harness/run';
import { createRun } from '#harness/stored';
import type { LoadedDefinition } from '../definition-file.ts';
import { externalNodes } from '../nodes/node-origins.ts';
import { projectSources } from '../nodes/secrets-of-run.ts';
import type { YamlDefinition } from '../schema/key-types.ts';
import type { ReportedByNode } from '../speaks/server-settings.ts';
import { systemOf } from '../system-of.ts';
import { addressedService } from './addressed-service.ts';
import { declaredServices } from './declared-service.ts';
import { type PastedPlace, settle } from './settle.ts';
import { type Settled, writtenClientRole } from './settled.ts';
import { type LookPlan, watchCluster, watchedSystem } from './watch-cluster.ts';
import type { LookRequest, SeenService } from './watch-services.ts';

/** Where a look starts the services. `showsKeys`: it also says how to write its result down (default: false). */
export type LookPlace = Readonly<{
  environment?: string | undefined;
  store: string;
  showsKeys?: boolean;
  say: (line: string) => void;
  /** Called only if there is a look. `stop` ends it. */
  interrupts: () => Readonly<{ stop: AbortSignal }> & Disposable;
}>;

/** Starts the services of a definition once, without faults, and settles what its `written` keys leave open. @throws UsageError */
export async function lookAt(loaded: LoadedDefinition, written: YamlDefinition, place: LookPlace): Promise<Settled> {
  const { say } = place;
  const { source, definition } = loaded;
  const test = await calmTest(loaded, place);
  const compose = externalNodes(definition);
  invariant(compose !== null && 'compose' in compose, 'a look has a Compose file');
  const secrets = Object.values(foundSecrets(await projectSources(compose))).flatMap(({ kind, value }) =>
    kind === 'public' ? [] : value,
  );
  const { found } = await externalNodeNames(compose);
  const request: LookRequest = {
    services: declaredServices(await readProject(compose, {}), found, written, secrets),
    startMs: test.system.readyTimeoutMs ?? 0,
    isVirtual: isSupervised(test),
    host: written.headers?.['Host'] ?? 'localhost',
  };
  const pasted = writtenClientRole(written) === undefined ? pastedPlace(loaded, request) : undefined;
  const { seen, directory } = await startOnce<readonly SeenService[]>(test, request, place);
  const { lookLines, writtenLines } = await import('./look-lines.ts'); // other commands start without the YAML library
  try {
    const settlement = settle(written, seen, pasted);
    const more =
      place.showsKeys === true
        ? writtenLines(settlement)
        : ['"systems check" shows how to write this into the definition.'];
    for (const line of [...lookLines(settlement), ...more]) say(`  ${line}`);
    removeLook(directory);
    return settlement.settled;
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(`${source}: ${error.message} (${directory})`) : error;
  }
}

/** Starts the nodes of `speaks` once, because an image or a script may have settings that the Compose file does not show. @throws UsageError */
export async function reportedSettings(loaded: LoadedDefinition, place: LookPlace): Promise<ReportedByNode> {
  const { seen, directory } = await startOnce<ReportedByNode>(await calmTest(loaded, place), 'settings', place);
  removeLook(directory);
  return seen;
}

async function calmTest(loaded: LoadedDefinition, { environment, store }: LookPlace): Promise<PlannedTest> {
  const calm = { ...(environment !== undefined && { environment }), nemesis: 'none', seed: '0' };
  const [test] = await prepareTests(await systemOf(loaded), calm, { store, say: () => undefined });
  invariant(test !== undefined, 'a look has a plan');
  return test;
}

function removeLook(directory: string): void {
  rmSync(directory, { recursive: true, force: true });
  orElse(() => rmdirSync(dirname(directory)), undefined);
}

function pastedPlace(
  { source, definition: { pasted } }: LoadedDefinition,
  { services }: LookRequest,
): PastedPlace | undefined {
  try {
    return pasted && addressedService(pasted.address, services);
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(`${source}: "marks": ${error.message}`) : error;
  }
}

async function startOnce<Seen>(
  test: PlannedTest,
  look: LookPlan['look'],
  { store, say, interrupts }: LookPlace,
): Promise<Readonly<{ seen: Seen; directory: string }>> {
  const plan: LookPlan = { ...test.plan, look };
  const environment = await environmentNamed(plan.environment, [], test.profile);
  using signals = interrupts();
  const { stop } = signals;
  await environment.reach?.(test.system, stop);
  const purpose = look === 'settings' ? 'ask for their settings' : `settle what ${test.profile.source} leaves open`;
  say(`starting the services once, to ${purpose} ...`);
  const run = createRun({ storeDirectory: store, plan, secrets: test.system.secrets }, 'looks', timeStamp(new Date()));
  const { directory, observations } = run.files;
  const execution = { ...test, plan, environment, stop, abandon: stop, observe: () => undefined };
  try {
    if (isSupervised(test)) await superviseRun(run, { ...execution, system: watchedSystem(test.system, look, run) });
    else await watchCluster(run, execution);
    stop.throwIfAborted();
  } catch (error) {
    if (!stop.aborted) throw error;
    throw new OperatingError('RUN_FAILED', `the first start was interrupted; its files are kept in ${directory}.`);
  }
  const seen = readJson(observations);
  if (typeof seen !== 'object' || seen === null)
    throw new OperatingError('RUN_FAILED', `the first start did not finish; its files are kept in ${directory}.`);
  return { seen: seen as Seen, directory };
}

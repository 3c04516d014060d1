import { errorMessage, invariant, UsageError, waitUntil } from '#foundation';
import { exitText } from '#harness/stored';
import type { System } from '#interfaces';
import { nodePlaces } from '#simulator';
import { savedLogTail } from '../node-log.ts';
import type { HealthChecks } from './health-checks.ts';
import type { ImageDriver } from './image-driver.ts';
import type { StartCondition } from './service.ts';
import type { SupervisedContainer } from './supervised-container.ts';

const jobTimeoutMs = 600_000;

/** Starts each container when what it needs is there, as `compose up` does. @throws UsageError */
export async function composeUp(
  containers: readonly SupervisedContainer[],
  checks: HealthChecks,
  signal: AbortSignal,
): Promise<void> {
  const reached = new Map<string, Promise<void>>();
  const reach = (name: string, condition: StartCondition): Promise<void> => {
    const container = containers.find(({ service }) => service.name === name);
    invariant(container !== undefined, 'a service needs only services that start', { name });
    const key = `${name} ${condition}`;
    const reaching =
      reached.get(key) ??
      (condition === 'service_started'
        ? start(container)
        : reach(name, 'service_started').then(() =>
            (condition === 'service_healthy' ? beHealthy : complete)(container, signal),
          ));
    // A service may be unhealthy only for a while, so each that needs it looks for itself.
    if (condition !== 'service_healthy') reached.set(key, reaching);
    return reaching;
  };
  const beHealthy = async (container: SupervisedContainer): Promise<void> => {
    const objection = await checks.objection(container, signal);
    if (objection !== null) await fail(container, objection);
  };
  const start = async (container: SupervisedContainer): Promise<void> => {
    const { needs, optional = [], hooks } = container.service;
    const reachAll = (instead?: StartCondition): Promise<unknown> =>
      Promise.all(
        Object.entries(needs).map(([name, condition]) => {
          const reaching = reach(name, instead ?? condition);
          return optional.includes(name) ? reaching.catch(() => undefined) : reaching;
        }),
      );
    // Compose looks at the health of none before all of them have started.
    if (Object.values(needs).includes('service_healthy')) await reachAll('service_started');
    await reachAll();
    signal.throwIfAborted();
    container.install();
    void container.start(null);
    for (const { words, ...settings } of hooks) {
      await container
        .run(words, jobTimeoutMs, `"post_start" of ${container.name}`, settings)
        .catch((error: unknown) => {
          throw new UsageError(errorMessage(error).replaceAll(/\s+/g, ' '));
        });
    }
  };
  await Promise.all(containers.map(({ service }) => reach(service.name, 'service_started')));
}

/** Waits until a node serves clients for the first time. Until then it may exit, if it has a restart policy. @throws UsageError */
export async function settle(
  driver: ImageDriver,
  { system, all, readyTimeoutMs }: Readonly<{ system: System; all: readonly ImageDriver[]; readyTimeoutMs: number }>,
  signal: AbortSignal,
): Promise<void> {
  const { node, container, files } = driver;
  const at = { ...driver.address, cluster: all.map(({ address }) => address) };
  const patience = { timeoutMs: readyTimeoutMs, pauseShare: 1 / 25, signal };
  if (
    (await waitUntil(async () => container.end !== null || (await system.isReady(at)), patience)) &&
    container.end === null
  )
    return;
  const exit = container.end === null ? null : exitText(container.end);
  const log = { path: files.log, tail: await savedLogTail(driver) };
  const ports = await driver.openPorts();
  const failure = { node, driver: driver.kind, exit, restarts: container.restarts, readyTimeoutMs, ports, log };
  throw system.failedStart?.(failure) ?? new UsageError(`${node} did not start. Read ${log.path}.`);
}

async function complete(container: SupervisedContainer, signal: AbortSignal): Promise<void> {
  await waitUntil(() => container.end !== null, { timeoutMs: jobTimeoutMs, everyMs: 100, signal });
  const { end } = container;
  if (end === null) return fail(container, `has not ended after ${jobTimeoutMs / 1000} s`);
  if (!('code' in end) || end.code !== 0) return fail(container, exitText(end));
}

async function fail(container: SupervisedContainer, what: string): Promise<never> {
  const { name } = container;
  const { log } = nodePlaces(name);
  const tail = (await container.logTail()).replaceAll('\n', ' / ');
  throw new UsageError(
    `the service ${name}, on which another depends, ${what}. ${tail === '' ? 'Its log is empty' : `Its log ends with: ${tail}`} (${log})`,
  );
}

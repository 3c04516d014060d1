import { errorMessage, SystemClock, waitUntil } from '#foundation';
import { exitText } from '#harness/stored';
import { ask } from '#simulator';
import { type HealthCheck, healthCheck } from '../images/image-settings.ts';
import type { SupervisedContainer } from './supervised-container.ts';

type Health = 'starting' | 'healthy' | Readonly<{ complaint: string }>;

/** Compose asks the engine so often. */
const lookEveryMs = 500;
/**
 * Waiting for a check is free unless the services are busy. So if they have made `calls` system calls after the first `everyMs` of a pause, a
 * check runs early, and counts if it passes.
 */
const early = { everyMs: 5000, calls: 10_000 } as const;

/** Runs the health checks of containers at the times at which Docker would, until it is disposed of. A check may start a cluster, so all of them run. */
export class HealthChecks implements Disposable {
  readonly #health = new Map<SupervisedContainer, Health>();
  readonly #over = new AbortController();

  /** Call it before the containers start. */
  constructor(containers: readonly SupervisedContainer[]) {
    for (const container of containers) {
      const check = healthCheck(container.image.settings.health);
      if (check === null) continue;
      const isAwaited = containers.some(({ service }) => service.needs[container.name] === 'service_healthy');
      container.onStart = (exited) => {
        const ended = new AbortController();
        void exited.then(() => ended.abort());
        const signal = AbortSignal.any([ended.signal, this.#over.signal]);
        this.#watch(container, { ...check, isAwaited }, signal).catch((error: unknown) => {
          if (!signal.aborted) throw error;
        });
      };
    }
  }

  /** Waits as Compose does for `service_healthy`. Null: it is healthy. Otherwise the end of a sentence that begins with the service. */
  async objection(container: SupervisedContainer, signal: AbortSignal): Promise<string | null> {
    const check = healthCheck(container.image.settings.health);
    if (check === null) return 'has no health check';
    const { startMs, startEveryMs, retries, everyMs, timeoutMs } = check;
    const oneLifeMs = startMs + startEveryMs + (retries + 1) * (everyMs + timeoutMs);
    const isDecided = (): boolean => container.end !== null || this.#health.get(container) !== 'starting';
    await waitUntil(isDecided, { timeoutMs: oneLifeMs, everyMs: lookEveryMs, signal });
    if (container.end !== null) return exitText(container.end);
    const health = this.#health.get(container);
    if (typeof health === 'object') return health.complaint;
    return health === 'healthy' ? null : `was restarted ${container.restarts} times, and never became healthy`;
  }

  [Symbol.dispose](): void {
    this.#over.abort();
  }

  /** For one life of the container. */
  async #watch(
    container: SupervisedContainer,
    check: HealthCheck & Readonly<{ isAwaited: boolean }>,
    signal: AbortSignal,
  ): Promise<void> {
    const clock = new SystemClock();
    const ageMs = (): number => clock.nowNs() / 1e6;
    const isStarting = (): boolean => this.#health.get(container) === 'starting' && ageMs() < check.startMs;
    this.#health.set(container, 'starting');
    for (let failures = 0; ; ) {
      const pauseMs = isStarting() ? check.startEveryMs : check.everyMs;
      const hasPassed = check.isAwaited
        ? await passesEarly(container, check, pauseMs, signal)
        : await clock.sleep(pauseMs, signal).then(() => false);
      const [isSpared, atMs] = [isStarting(), ageMs()];
      const failure = hasPassed ? null : await failureOf(container, check);
      signal.throwIfAborted();
      if (failure === null) this.#health.set(container, 'healthy');
      if (failure === null && check.isAwaited) return;
      failures = failure === null || isSpared ? 0 : failures + 1;
      if (failures < check.retries) continue;
      const complaint = `is unhealthy, so Compose would not start the others. Its health check failed ${failures === 1 ? '' : `${failures} times in a row, last `}${Math.round(atMs / 100) / 10} s after its start (${failure}). If it is only slow, raise "start_period" or "retries"`;
      this.#health.set(container, { complaint });
    }
  }
}

/** Waits for `pauseMs`, unless an early check passes. */
async function passesEarly(
  container: SupervisedContainer,
  check: HealthCheck,
  pauseMs: number,
  signal: AbortSignal,
): Promise<boolean> {
  const clock = new SystemClock();
  const leftMs = (): number => Math.max(0, Math.ceil(pauseMs - clock.nowNs() / 1e6));
  for (let callsBefore: number | null = null; leftMs() > early.everyMs; ) {
    await clock.sleep(early.everyMs, signal);
    callsBefore ??= ask('calls');
    if (ask('calls') - callsBefore < early.calls) continue;
    if ((await failureOf(container, { ...check, timeoutMs: Math.min(check.timeoutMs, leftMs()) })) === null)
      return true;
    callsBefore = ask('calls');
  }
  await clock.sleep(leftMs(), signal);
  return false;
}

/** Null: the check has passed. */
async function failureOf(container: SupervisedContainer, { command, timeoutMs }: HealthCheck): Promise<string | null> {
  if (container.life() === null) return 'the service was down';
  return container.run(command, timeoutMs, 'it').then(
    () => null,
    (error: unknown) => errorMessage(error).replaceAll(/\s+/g, ' ').replace(/: ?$/, '').slice(0, 300),
  );
}

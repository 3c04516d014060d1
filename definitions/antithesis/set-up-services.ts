import { type Secrets, UsageError, waitUntil } from '#foundation';
import { exitText, NodeFiles } from '#harness/stored';
import type { Exit, RunningService, ServiceHooks } from '#interfaces';
import { SdkOutput } from './sdk-output.ts';
import { StopFaults } from './stop-faults.ts';
import { type TestCommand, testCommands } from './test-commands.ts';

const signalTimeoutMs = 300_000;

/** The services of a set-up in one simulation. They count as started when one of them has signalled it. */
export class SetUpServices implements ServiceHooks, Disposable {
  readonly output: SdkOutput;
  readonly stopFaults: StopFaults = new StopFaults();
  all: readonly RunningService[] = [];
  commands: readonly TestCommand[] = [];
  /** The number of exits of each service until the signal. A service may need some tries to start. */
  #earlyExits: readonly number[] = [];

  /** The targets of faults. */
  readonly #nodes: readonly string[];

  constructor(nodes: readonly string[], secrets: Secrets = {}) {
    this.output = new SdkOutput(secrets);
    this.#nodes = nodes;
  }

  /** The names of the services that hold test commands. */
  get holders(): readonly string[] {
    return [...new Set(this.commands.map(({ service }) => service.name))];
  }

  /** How the service has ended by itself since the signal. */
  exitsOf(service: RunningService): readonly Exit[] {
    return service.exits.slice(this.#earlyExits[this.all.indexOf(service)]);
  }

  hasCrash(): boolean {
    return this.all.some((service) => !this.exitsOf(service).every(isSuccess));
  }

  prepare(directory: string): Readonly<Record<string, string>> {
    return { ...this.output.open(directory, 'main'), ...this.stopFaults.install(directory) };
  }

  async settle(services: readonly RunningService[], signal: AbortSignal): Promise<readonly string[]> {
    this.all = services;
    let signallers: readonly string[] = [];
    const isOver = (): boolean => {
      signallers = this.output.newSignals();
      return signallers.length > 0 || services.some(hasFailed) || services.every(({ end }) => end !== null);
    };
    const isInTime = await waitUntil(isOver, { timeoutMs: signalTimeoutMs, everyMs: 100, pauseShare: 1 / 25, signal });
    // A workload may fail just after its own signal.
    const hasFailedSince = (one: RunningService): boolean =>
      hasFailed(one) &&
      signallers.includes(one.name) &&
      !this.#nodes.includes(one.name) &&
      testCommands(services).length === 0;
    const failed = services.find((one) => hasFailed(one) && !hasFailedSince(one));
    if (failed !== undefined) throw await endedEarly(failed, 'before the set-up was complete');
    if (signallers.length === 0) {
      throw new UsageError(
        `no service wrote "antithesis_setup" ${isInTime ? 'before all had ended' : `within ${signalTimeoutMs / 1000} s`}. Call setup_complete of an SDK, or append {"antithesis_setup":{"status":"complete"}} to $ANTITHESIS_OUTPUT_DIR/sdk.jsonl. The logs are in ${services[0]?.directory.replace(/\/[^/]*$/, '')}.`,
      );
    }
    this.#earlyExits = services.map((one) => one.exits.length - Number(hasFailedSince(one)));
    // A job may have the image of the service that runs the commands.
    const running = services.filter(({ end }) => end === null);
    const found = testCommands(services);
    const lost = found.find(({ path }) => !found.some((one) => one.path === path && running.includes(one.service)));
    if (lost !== undefined) throw await endedEarly(lost.service, `so it cannot run ${lost.path}; keep it running`);
    this.commands = found.filter(({ service }) => running.includes(service));
    return found.length > 0
      ? this.holders
      : running.map(({ name }) => name).filter((name) => !this.#nodes.includes(name));
  }

  [Symbol.dispose](): void {
    this.output[Symbol.dispose]();
    this.stopFaults[Symbol.dispose]();
  }
}

export function isSuccess(exit: Exit): boolean {
  return 'code' in exit && exit.code === 0;
}

/** Whether the service has ended for good, and not as a job does. */
export function hasFailed({ end }: RunningService): boolean {
  return end !== null && !isSuccess(end);
}

async function endedEarly(service: RunningService, consequence: string): Promise<UsageError> {
  const tail = (await service.logTail()).replaceAll('\n', ' / ');
  const said = tail === '' ? 'Its log is empty' : `Its log ends with: ${tail}`;
  return new UsageError(
    `the service ${service.name} ${exitText(service.end ?? { code: 0 })}, ${consequence}. ${said} (${new NodeFiles(service.directory).log})`,
  );
}

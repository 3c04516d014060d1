import { mkdir } from 'node:fs/promises';
import { hasProc, invariant, OperatingError } from '#foundation';
import type { Capabilities, ClockMode, Cluster, Environment, RunContext, System } from '#interfaces';
import { startCluster } from '../cluster.ts';
import { missingTracing } from '../injectors/calls/tracing-remedy.ts';
import { faketimeRemedy, findFaketimeLibrary } from '../injectors/clock/faketime.ts';
import type { ClockInterposition } from '../injectors/clock/node-clocks.ts';
import { missingClockPatch } from '../injectors/clock/patched-clocks.ts';
import { missingDisks } from '../injectors/disk/disk-remedy.ts';
import { noFaults, supportedFaults, unsupervised } from '../injectors/supported-faults.ts';
import { ProcessCluster } from './process-cluster.ts';

const noProc =
  'The environment "process" needs /proc to see that faults took effect: run on Linux, or use --environment sim.';

/** Runs nodes as child processes of the controller, on loopback. */
export class ProcessEnvironment implements Environment {
  readonly name = 'process';
  readonly #readyTimeoutMs: number;
  readonly #faketimeLibrary: string | null;

  /**
   * @param options.readyTimeoutMs time limit for a node to become ready after a start (default 20 000)
   * @param options.faketimeLibrary path of libfaketime (default: that of this machine); null: clocks can only jump
   */
  constructor({
    readyTimeoutMs = 20_000,
    faketimeLibrary = findFaketimeLibrary(),
  }: Readonly<{ readyTimeoutMs?: number; faketimeLibrary?: string | null }> = {}) {
    this.#readyTimeoutMs = readyTimeoutMs;
    this.#faketimeLibrary = faketimeLibrary;
  }

  async capabilities({ hidesClocks = false }: Pick<System, 'hidesClocks'> = {}): Promise<Capabilities> {
    const noLibrary = !hidesClocks && this.#faketimeLibrary === null ? faketimeRemedy : null;
    if (!hasProc()) return { available: false, remedies: [noProc], ...noFaults };
    return {
      available: true,
      remedies: [],
      ...supportedFaults({
        lacks: {
          clock: hidesClocks ? missingClockPatch() : null,
          disks: missingDisks(),
          'new-container': 'they need a Compose file: use --environment docker or sim',
          calls: missingTracing('processes'),
          supervision: unsupervised,
        },
        refuses: { 'clock:rate': noLibrary },
      }),
    };
  }

  async start(system: System, place: RunContext, signal: AbortSignal): Promise<Cluster> {
    if (!hasProc()) throw new OperatingError('ENVIRONMENT_UNAVAILABLE', noProc);
    const { process: setup } = system;
    invariant(setup !== undefined, 'the plan has checked that the system runs as processes');
    const interposition = system.hidesClocks === true ? null : this.#interposition(place.clockMode ?? null);
    await mkdir(place.directory, { recursive: true });
    const driver = new ProcessCluster({ system, setup, place, interposition });
    const { readyTimeoutMs = this.#readyTimeoutMs } = system;
    return startCluster({ driver, system, runDirectory: place.directory, readyTimeoutMs }, signal);
  }

  #interposition(mode: ClockMode | null): ClockInterposition | null {
    if (mode === null) return null;
    if (mode === 'rate' && this.#faketimeLibrary === null)
      throw new OperatingError('ENVIRONMENT_UNAVAILABLE', `${faketimeRemedy}.`);
    return { mode, library: this.#faketimeLibrary };
  }
}

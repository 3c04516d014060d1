import { fstatSync, readSync } from 'node:fs';
import { constants } from 'node:os';
import { dataSecrets } from '#foundation';
import { SIGNAL } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import { places } from '../places.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Process } from '../processes/process.ts';
import { signalBit, signalState } from '../processes/signal-state.ts';
import type { Thread } from '../processes/thread.ts';
import type { Core, Inspection, SimulationEnd } from '../protocol.ts';
import type { World } from '../world.ts';
import { Capture, type Write } from './capture.ts';
import { writeCore } from './core-file.ts';
import { copyLoadedFiles } from './loaded-files.ts';

const { SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGQUIT, SIGSEGV, SIGSYS, SIGTRAP } = SIGNAL;
const crashSignals: readonly number[] = [SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGQUIT, SIGSEGV, SIGSYS, SIGTRAP];
/** A node may crash at each of its starts. */
const crashesMax = 3;

/** Looks at a run from outside, and may end it early. Until then the run is the same as without it. */
export class Inspector {
  readonly capture: Capture | null;
  readonly #cores: Core[] = [];
  readonly #world: World;
  readonly #wanted: Inspection;
  readonly #lastWrites = new WeakMap<object, Write>();
  #writes = 0;
  #crashes = 0;
  #log = { bytes: 0, lines: 0 };
  #hasStopped = false;

  constructor(world: World, wanted: Inspection) {
    this.#world = world;
    this.#wanted = wanted;
    this.capture = wanted.capture === undefined ? null : new Capture(world, `${places.run}/${wanted.capture}`);
  }

  beginHistory(): void {
    this.capture?.beginHistory();
  }

  /** The thread is about to write to a socket, or to an end of a connection. */
  atSend(thread: Thread, sender: object): void {
    if (!thread.host.isNode) return;
    this.#lastWrites.set(sender, { write: ++this.#writes, writtenNs: this.#world.agenda.nowNs });
    const { stop } = this.#wanted;
    if (stop?.kind === 'write' && stop.number === this.#writes) this.#stop(thread);
  }

  lastWriteOf(sender: object): Write | undefined {
    return this.#lastWrites.get(sender);
  }

  /** The thread is about to write to a file. */
  atWrite(thread: Thread, file: Descriptor, size: number): void {
    const { host, afterCall } = thread;
    const { stop } = this.#wanted;
    if (host.isNode && file.device === host.disk?.device) this.capture?.write(thread, file, size);
    if (stop?.kind !== 'line' || stop.node !== host.name || !host.log.isOutput(file)) return;
    thread.afterCall = () => {
      afterCall?.();
      if (this.#linesOf(host) >= stop.line) this.#stop(thread);
    };
  }

  /** The thread is about to take a signal. */
  atSignal(thread: Thread, signal: number): void {
    if (!crashSignals.includes(signal) || !this.#wantsCrashOf(thread)) return;
    const { caught, ignored } = signalState(thread);
    const name = Object.entries(constants.signals).find(([, number]) => number === signal)?.[0];
    if (((caught | ignored) & signalBit(signal)) === 0n) this.#crash(thread, `crashed with ${name}`, signal);
  }

  /** The thread is about to end its process. Go ends a panic with a status, but so do the commands of any script. */
  atExit(thread: Thread, status: number): void {
    const { process, host } = thread;
    const isServer = process === host.main || process.threads.size > 1;
    if (status !== 0 && status < 128 && isServer && this.#wantsCrashOf(thread))
      this.#crash(thread, `exited with status ${status}`, 0);
  }

  /** Call it when the run has ended, while its processes are still there. */
  close(): NonNullable<SimulationEnd['inspected']> {
    if (this.#world.end?.kind === 'until') this.#stop(null);
    this.capture?.close();
    return { endNs: this.#world.historyNs, cores: this.#cores };
  }

  #wantsCrashOf({ host }: Thread): boolean {
    return this.#wanted.cores?.includes(host.name) === true && !host.isEnding && this.#crashes < crashesMax;
  }

  #crash(thread: Thread, crash: string, signal: number): void {
    this.#crashes += 1;
    this.#dump(thread.process, thread, { crash, signal });
    if (this.#wanted.stop?.kind === 'crash') this.#stop(null, thread.process);
  }

  /** `current`: the thread that has the turn. `crashed`: a process that has its core already. */
  #stop(current: Thread | null, crashed?: Process): void {
    if (this.#hasStopped) return;
    this.#hasStopped = true;
    this.#world.end ??= { kind: 'until' };
    const processes = (this.#wanted.cores ?? []).flatMap((node) => [...this.#world.named(node).processes.values()]);
    // That of the current thread comes first.
    for (const process of new Set([...processes.filter((one) => one === current?.process), ...processes]))
      if (process !== crashed) this.#dump(process, current, { crash: null, signal: 0 });
  }

  #dump(
    process: Process,
    current: Thread | null,
    { crash, signal }: Readonly<{ crash: string | null; signal: number }>,
  ): void {
    const { host, pid, name } = process;
    const folder = `cores/${host.name}-${name.replaceAll(/[^\w.-]/g, '_')}-${pid}`;
    const first = current !== null && process.threads.has(current) ? [current] : [];
    const threads = [...new Set([...first, ...process.threads])];
    const secrets = dataSecrets(this.#world.request.secrets);
    const { program, isGo } = copyLoadedFiles(threads[0] as Thread, `${places.run}/${folder}/root`, secrets);
    writeCore(`${places.run}/${folder}/core`, { threads, signal, secrets });
    const atNs = this.#world.historyNs;
    this.#cores.push({ node: host.name, folder, program, isGo, atNs, crash });
  }

  #linesOf({ log: { descriptor } }: Host): number {
    const fresh = Buffer.alloc(fstatSync(descriptor).size - this.#log.bytes);
    readSync(descriptor, fresh, 0, fresh.length, this.#log.bytes);
    this.#log = {
      bytes: this.#log.bytes + fresh.length,
      lines: this.#log.lines + fresh.filter((byte) => byte === 10).length,
    };
    return this.#log.lines;
  }
}

import type { Exit } from '#interfaces';
import { MS, SIGNAL } from '../linux.ts';
import type { Process } from './process.ts';

export const crashSignals = ['SIGSEGV', 'SIGABRT', 'SIGBUS', 'SIGILL', 'SIGFPE', 'SIGTRAP', 'SIGSYS'] as const;
/** Computing takes no time. So a program that only tries something, such as an instruction, ends much sooner. */
const probeNs = 100 * MS;

/** Tells the controller when a server of a node dies of a signal, although it is not the main process. */
export class Crashes {
  /** The command lines that have opened an internet socket, in any life of the node. */
  readonly #servers = new Set<string>();
  /** The signal that another process has sent last, as `timeout -s ABRT` does. */
  readonly #sent = new WeakMap<Process, number>();

  noteSocket({ commandLine, isBeside }: Process): void {
    if (!isBeside) this.#servers.add(commandLine);
  }

  get hasServer(): boolean {
    return this.#servers.size > 0;
  }

  isServer({ commandLine }: Process): boolean {
    return this.#servers.has(commandLine);
  }

  noteSignal(sender: Process, target: Process, signal: number): void {
    if (sender !== target && crashSignals.some((name) => SIGNAL[name] === signal)) this.#sent.set(target, signal);
  }

  noteEnd(process: Process, exit: Exit): void {
    const { host, name, parent } = process;
    const signal = crashSignals.find((one) => 'signal' in exit && one === exit.signal);
    if (signal === undefined || parent === null || !host.isNode) return;
    // Some wrappers end with the signal of their child.
    if (!this.#servers.has(parent.commandLine)) this.#sent.set(parent, SIGNAL[signal]);
    if (this.#sent.get(process) === SIGNAL[signal]) return;
    const hasLasted = !process.isBeside && host.world.agenda.nowNs - process.beganNs >= probeNs;
    if (hasLasted || this.#servers.has(process.commandLine))
      host.world.control.send({ kind: 'crashed', node: host.name, exit: { signal, program: name } });
  }
}

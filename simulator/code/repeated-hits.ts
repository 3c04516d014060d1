import type { AddressSpace, Process } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import type { ProgramAnswer } from '../protocol.ts';
import type { BreakpointOwner } from './breakpoints.ts';

/** Notes each step in which a node reaches one of the addresses of a program, and not only the first. The run does not depend on it. */
export class RepeatedHits implements BreakpointOwner {
  readonly isSilent = true;
  readonly isInherited = true;
  readonly hits: Readonly<{ address: number; atNs: number }>[] = [];
  readonly #addresses: Int32Array;
  readonly #wanted: NonNullable<ProgramAnswer['repeats']>;
  /** The breakpoints that have fired in each space. */
  readonly #fired = new WeakMap<AddressSpace, readonly number[]>();

  constructor(addresses: Int32Array, wanted: NonNullable<ProgramAnswer['repeats']>) {
    this.#addresses = addresses;
    this.#wanted = wanted;
  }

  atExec(process: Process): void {
    if (process.host.name !== this.#wanted.node) return;
    process.space.breakpoints.setLasting(process, this, this.#addresses);
    this.#fired.set(process.space, []);
  }

  atBreakpoint({ process: { space }, world }: Thread, address: number): void {
    this.hits.push({ address, atNs: world.agenda.nowNs });
    const fired = this.#fired.get(space);
    if (fired !== undefined) this.#fired.set(space, [...fired, address]);
  }

  /** Call it before a thread runs. A thread in a closed loop is stepped through, and must not meet a breakpoint then. */
  beforeStep({ process, host, world }: Thread): void {
    if (host.name !== this.#wanted.node || world.historyNs < this.#wanted.fromNs) return;
    // A forked child may lack any of them.
    const fired = this.#fired.get(process.space) ?? this.#addresses;
    if (fired.length === 0 || [...process.threads].some(({ loop }) => loop !== null)) return;
    for (const address of fired) process.space.breakpoints.setAgain(process, this, address);
    this.#fired.set(process.space, []);
  }
}

import { MS } from '../linux.ts';
import type { AddressSpace, Process } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import type { ProgramAnswer } from '../protocol.ts';
import type { BreakpointOwner } from './breakpoints.ts';

/** The addresses share so many hits, so that code which runs all the time costs little. Each gets the `least`. */
const hitsMax = { all: 4000, least: 8 } as const;

/** Notes now and then that nodes reach the addresses of a program. That tells which faults lead there. The run does not depend on it. */
export class SampledHits implements BreakpointOwner {
  readonly isSilent = true;
  readonly isInherited = true;
  readonly hits: Readonly<{ address: number; atNs: number }>[] = [];
  readonly #addresses: Int32Array;
  readonly #everyNs: number;
  /** By address. */
  readonly #counts = new Map<number, number>();
  /** The breakpoints that have fired in each space, and the time at which they come back. */
  readonly #fired = new WeakMap<AddressSpace, Readonly<{ addresses: number[]; dueNs: number }>>();

  constructor({ addresses, everyMs }: NonNullable<ProgramAnswer['sampled']>) {
    this.#addresses = Int32Array.from(new Set(addresses)).sort();
    this.#everyNs = everyMs * MS;
  }

  atExec(process: Process): void {
    process.space.breakpoints.setLasting(process, this, this.#addresses.filter(this.#isWanted));
  }

  atBreakpoint({ process: { space }, world: { agenda } }: Thread, address: number): void {
    this.hits.push({ address, atNs: agenda.nowNs });
    this.#counts.set(address, (this.#counts.get(address) ?? 0) + 1);
    const fired = this.#fired.get(space) ?? { addresses: [], dueNs: agenda.nowNs + this.#everyNs };
    fired.addresses.push(address);
    this.#fired.set(space, fired);
  }

  /** As in `RepeatedHits`. */
  beforeStep({ process, world }: Thread): void {
    const fired = this.#fired.get(process.space);
    if (fired === undefined || world.agenda.nowNs < fired.dueNs) return;
    if ([...process.threads].some(({ loop }) => loop !== null)) return;
    for (const address of fired.addresses.filter(this.#isWanted))
      process.space.breakpoints.setAgain(process, this, address);
    this.#fired.delete(process.space);
  }

  readonly #isWanted = (address: number): boolean =>
    (this.#counts.get(address) ?? 0) < Math.max(hitsMax.least, hitsMax.all / this.#addresses.length);
}

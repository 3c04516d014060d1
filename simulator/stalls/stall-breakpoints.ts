import type { Rng } from '#foundation';
import type { BreakpointOwner } from '../code/breakpoints.ts';
import { programOf } from '../code/program-functions.ts';
import type { Process } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';

/** Most functions of a large program never run, and a breakpoint in those costs only its page. */
const breakpointsMax = 512;

type OnHit = (thread: Thread, hit: Readonly<{ name: string; isGo: boolean }>) => void;

/** Breakpoints at some functions of the program in one address space. Each is gone when it is hit, until `setAgain` chooses it. */
export class StallBreakpoints implements BreakpointOwner {
  readonly isSilent = false;
  readonly isInherited = false;
  readonly #isGo: boolean;
  readonly #onHit: OnHit;
  readonly #names: ReadonlyMap<number, string>;
  readonly #hit: number[] = [];

  constructor(process: Process, rng: Rng, onHit: OnHit) {
    const { functions, isGo } = programOf(process);
    const chosen = rng.shuffled(functions).slice(0, breakpointsMax);
    this.#isGo = isGo;
    this.#onHit = onHit;
    // Of two names for one function, the first counts.
    this.#names = new Map(chosen.toReversed().map(({ address, name }) => [address, name]));
    process.space.breakpoints.set(process, this, Int32Array.from(this.#names.keys()).toSorted());
  }

  atBreakpoint(thread: Thread, address: number): void {
    this.#hit.push(address);
    this.#onHit(thread, { name: this.#names.get(address) ?? '', isGo: this.#isGo });
  }

  /** Sets one of the breakpoints that were hit. */
  setAgain(process: Process, rng: Rng): void {
    if (this.#hit.length === 0) return;
    const chosen = this.#hit.splice(rng.int(0, this.#hit.length - 1), 1);
    process.space.breakpoints.set(process, this, Int32Array.from(chosen));
  }
}

import type { Registers, RemoteMemory } from '#simulator/tracer';
import { REGISTER } from '#simulator/tracer/architecture';
import type { BreakpointOwner } from '../code/breakpoints.ts';
import { probesMax, slotBytes } from './probe-class.ts';

/** The traps lie this far inside their mapping, so that no pointer to the end of another one is taken for a trap. */
const margin = 4096;
/** The slots, and behind them the byte that a probe writes if nobody watches it. */
export const tableBytes: number = slotBytes * probesMax + 1;
export const trapsBytes: number = probesMax + 2 * margin;
const registerOffsets = Array.from({ length: REGISTER.generalEnd / 8 }, (_, index) => 8 * index);

/**
 * The probes of one JVM, which serve as its breakpoints. A probe writes to the address in its slot. For a probe that is watched, that address is
 * a trap in memory without access. The supervisor takes the SIGSEGV, and lets the same instruction run again with the usual address.
 */
export class Probes {
  readonly #memory: () => RemoteMemory | undefined;
  readonly #table: number;
  readonly #traps: number;
  readonly #usual: number;
  readonly #owners = new Map<number, readonly BreakpointOwner[]>();

  /** `table` and `traps`: mappings of `tableBytes` and `trapsBytes`. A process that has ended has no `memory`. */
  constructor(memory: () => RemoteMemory | undefined, table: number, traps: number) {
    this.#memory = memory;
    this.#table = table;
    this.#traps = traps + margin;
    this.#usual = table + tableBytes - 1;
  }

  /** Fills the slots from `first` to before `end`. Call it before their class runs. */
  write(first: number, end: number): void {
    const slots = Buffer.alloc(slotBytes * (end - first));
    for (let id = first; id < end; id++)
      slots.writeUIntLE(this.#owners.has(id) ? this.#traps + id : this.#usual, slotBytes * (id - first), 6);
    this.#memory()?.write(this.#table + slotBytes * first, slots);
  }

  /** Each fires once. */
  set(owner: BreakpointOwner, ids: Iterable<number>): void {
    const all = [...ids];
    for (const id of all) this.#owners.set(id, [...(this.#owners.get(id) ?? []).filter((one) => one !== owner), owner]);
    this.#writeEach(all);
  }

  clear(owner: BreakpointOwner): void {
    const own = [...this.#owners].filter(([, owners]) => owners.includes(owner));
    for (const [id, owners] of own) {
      if (owners.length === 1) this.#owners.delete(id);
      else this.#owners.set(id, owners.toSpliced(owners.indexOf(owner), 1));
    }
    this.#writeEach(own.map(([id]) => id));
  }

  /** At a SIGSEGV. Repairs the registers, and takes the owners from the probe. Null: the signal is the JVM's own. */
  takeHit(registers: Registers): Readonly<{ address: number; owners: readonly BreakpointOwner[] }> | null {
    const idIn = (offset: number): number => registers.word(offset) - this.#traps;
    const trapped = registerOffsets.filter((offset) => idIn(offset) >= 0 && idIn(offset) < probesMax);
    if (trapped[0] === undefined) return null;
    const address = idIn(trapped[0]);
    for (const offset of trapped) registers.setWord(offset, this.#usual);
    registers.store();
    // Another thread may have been faster, after this one had read the slot.
    const owners = this.#owners.get(address) ?? [];
    this.#owners.delete(address);
    this.write(address, address + 1);
    return { address, owners };
  }

  /** Slots in one page take one write. No other page is touched, because that would change the memory of the node. */
  #writeEach(ids: readonly number[]): void {
    for (const inPage of Map.groupBy(ids, (id) => Math.floor((id * slotBytes) / 4096)).values())
      this.write(Math.min(...inPage), Math.max(...inPage) + 1);
  }
}

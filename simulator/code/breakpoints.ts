import { closeSync, openSync, readSync, writeSync } from 'node:fs';
import { architecture, REGISTER } from '#simulator/tracer/architecture';
import type { Process } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import { lastAtMost } from './last-at-most.ts';
import { folderOf } from './program-functions.ts';
import { restoreTrapAction } from './trap-action.ts';

export type BreakpointOwner = Readonly<{
  /** True: it only looks. The thread goes on within the same step, so the run is the same as without the breakpoint. */
  isSilent: boolean;
  /** Whether a forked child keeps its breakpoints. */
  isInherited: boolean;
  /** Whether its code may have left the memory, as after `dlclose` (default: it never does). */
  isGone?(): boolean;
  /** The thread stands before the instruction at `address`, and the breakpoint is gone. */
  atBreakpoint(thread: Thread, address: number): void;
}>;

/** Pieces of code that have the size of a breakpoint. */
type Units = Uint8Array | Uint32Array;

/** A library lies more than 2 GiB from the entry point. */
type Addresses = Int32Array | Float64Array;

/** The breakpoints of one call of `set`. `originals` has the code that each has replaced, or `trap` if it is gone. */
type Batch = {
  readonly owner: BreakpointOwner;
  readonly addresses: Addresses;
  readonly isLasting: boolean;
  originals: Units;
  left: number;
};

type Hit = Readonly<{ batch: Batch; place: number; original: number }>;
type Replace = (code: number, place: number, address: number) => number;

/** What `set` has done to a program that had just been loaded: its batch, and the bytes that it wrote, by address. */
type Patched = Readonly<{ batch: Batch; writes: ReadonlyMap<number, Buffer> }>;

const patchedAtExec = new WeakMap<Int32Array, Patched>();
const unitBytes = architecture.instructions.breakpoint.length / 2;
const Units = unitBytes === 1 ? Uint8Array : Uint32Array;
const trap = Buffer.from(architecture.instructions.breakpoint, 'hex').readUIntLE(0, unitBytes);
const pageBytes = 4096;
const chunkPages = 64;
const chunk = Buffer.alloc(chunkPages * pageBytes);
const chunkUnits = new Units(chunk.buffer);

/**
 * The breakpoints in one address space. Each fires once. Several owners may have one at the same address, and none can notice another.
 * Addresses are counted from the entry point of the program. An exec begins a new table, and tells `Host.onExec`.
 */
export class Breakpoints {
  /** Where the entry point is in memory. */
  readonly entry: number;
  #batches: Batch[] = [];
  readonly #copiedPages = new Set<number>();
  /** The last hit, until its owners that are not silent are told. */
  #untold: Readonly<{ address: number; owners: readonly BreakpointOwner[] }> | null = null;

  constructor(entry: number) {
    this.entry = entry;
  }

  /** The memory that the kernel has taken for private copies of code. */
  get copiedBytes(): number {
    return this.#copiedPages.size * pageBytes;
  }

  /** `addresses` are starts of instructions, in ascending order. The array is kept, so it must not change. */
  set(process: Process, owner: BreakpointOwner, addresses: Int32Array): void {
    this.#add(process, { owner, addresses });
  }

  /** The same for an owner that will call `setAgain`. */
  setLasting(process: Process, owner: BreakpointOwner, addresses: Addresses): void {
    this.#add(process, { owner, addresses, isLasting: true });
  }

  /** `address` is one of those that the owner has given to `setLasting`. */
  setAgain(process: Process, owner: BreakpointOwner, address: number): void {
    const batch = this.#batches.find((one) => one.owner === owner);
    if (batch === undefined) return;
    const place = lastAtMost(batch.addresses, address);
    this.#patch(process, Float64Array.of(address), (code) => this.#cover(batch, place, code));
  }

  /** Returns the code that the address gets. */
  #cover(batch: Batch, place: number, code: number): number {
    const { owner, addresses, originals } = batch;
    const known = code === trap || batch.isLasting ? this.#at(addresses[place] ?? 0) : [];
    const shared = code === trap ? known : null;
    // These have left with their library, and another one has taken its place.
    if (shared === null && known.length > 0) this.#forget(known);
    if (addresses[place] === addresses[place - 1] || shared?.some((one) => one.batch.owner === owner) === true)
      return code;
    originals[place] = shared?.[0]?.original ?? code;
    if (originals[place] !== trap) batch.left += 1;
    return trap;
  }

  /** The same as `set`, before the first instruction of a program. It is much faster if the same array comes again, which must be for the same file. */
  setAtExec(process: Process, owner: BreakpointOwner, addresses: Int32Array): void {
    if (this.#batches.length > 0) return this.set(process, owner, addresses);
    const known = patchedAtExec.get(addresses);
    if (known === undefined) {
      const writes = new Map<number, Buffer>();
      patchedAtExec.set(addresses, { batch: copyOf(this.#add(process, { owner, addresses }, writes)), writes });
    } else if (known.batch.left > 0) {
      this.#batches.push({ ...copyOf(known.batch), owner });
      withMemory(process, (memory) => known.writes.forEach((bytes, address) => this.#write(memory, bytes, address)));
    }
  }

  #add(
    process: Process,
    { owner, addresses, isLasting = false }: Pick<Batch, 'owner' | 'addresses'> & Partial<Pick<Batch, 'isLasting'>>,
    writes?: Map<number, Buffer>,
  ): Batch {
    const batch = { owner, addresses, isLasting, originals: new Units(addresses.length).fill(trap), left: 0 };
    this.#patch(process, addresses, (code, place) => this.#cover(batch, place, code), writes);
    if (batch.left > 0) this.#batches.push(batch);
    return batch;
  }

  /** Removes all breakpoints of the owner. */
  clear(process: Process, owner: BreakpointOwner): void {
    this.#drop(process, (batch) => batch.owner === owner);
  }

  /** Removes those of the owner's breakpoints that are at `addresses`, in ascending order. */
  remove(process: Process, owner: BreakpointOwner, addresses: Addresses): void {
    const left = addresses.filter((address) => this.#at(address).some(({ batch }) => batch.owner === owner));
    this.#patch(process, left, (code, _, address) => {
      const hits = this.#at(address);
      this.#forget(hits.filter(({ batch }) => batch.owner === owner));
      return hits.length === 1 ? (hits[0]?.original ?? code) : code;
    });
  }

  /** `child` has a copy of this memory. */
  atFork(child: Process): void {
    const copy = child.space.breakpoints;
    copy.#batches = this.#batches.map(copyOf);
    copy.#drop(child, ({ owner }) => !owner.isInherited);
  }

  /** At a SIGTRAP. Removes the breakpoint, and tells its silent owners. Returns whether that was all, so that the step goes on. */
  passes(thread: Thread): boolean {
    if (this.#batches.length === 0) return false;
    const { process, registers } = thread;
    const address = registers.load().word(REGISTER.programCounter) - architecture.breakpointAdvance - this.entry;
    const hits = this.#at(address);
    const [first] = hits;
    if (first === undefined) return false;
    withMemory(process, (memory) => writeSync(memory, Units.of(first.original), 0, unitBytes, this.entry + address));
    registers.setWord(REGISTER.programCounter, this.entry + address);
    registers.store();
    restoreTrapAction(thread);
    this.#forget(hits);
    return this.announce(
      thread,
      address,
      hits.map(({ batch }) => batch.owner),
    );
  }

  /** Tells the silent owners of a hit, and keeps the others for `tell`. Returns whether there are no others. */
  announce(thread: Thread, address: number, owners: readonly BreakpointOwner[]): boolean {
    for (const owner of owners) if (owner.isSilent) owner.atBreakpoint(thread, address);
    if (owners.every(({ isSilent }) => isSilent)) return true;
    this.#untold = { address, owners: owners.filter(({ isSilent }) => !isSilent) };
    return false;
  }

  /** After a step that a signal has ended. Tells the other owners. Returns false if the signal is the program's own. */
  tell(thread: Thread): boolean {
    const hit = this.#untold;
    if (hit === null) return false;
    this.#untold = null;
    for (const owner of hit.owners) owner.atBreakpoint(thread, hit.address);
    return true;
  }

  #forget(hits: readonly Hit[]): void {
    for (const { batch, place } of hits) {
      batch.originals[place] = trap;
      batch.left -= 1;
    }
    this.#batches = this.#batches.filter(({ left, isLasting }) => left > 0 || isLasting);
  }

  #at(address: number): readonly Hit[] {
    return this.#batches.flatMap((batch) => {
      let place = lastAtMost(batch.addresses, address);
      while (batch.addresses[place - 1] === address) place -= 1;
      const original = batch.originals[place] ?? trap;
      return batch.addresses[place] === address && original !== trap ? [{ batch, place, original }] : [];
    });
  }

  #drop(process: Process, isDropped: (batch: Batch) => boolean): void {
    const dropped = this.#batches.filter(isDropped);
    this.#batches = this.#batches.filter((batch) => !isDropped(batch));
    for (const { addresses, originals } of dropped.filter(({ owner }) => owner.isGone?.() !== true))
      this.#patch(process, addresses, (code, place, address) => {
        const original = originals[place] ?? trap;
        return original === trap || this.#at(address).length > 0 ? code : original;
      });
  }

  /** Replaces the code at each address. Pages that follow each other take one read and one write. */
  #patch(process: Process, addresses: Addresses, replace: Replace, writes?: Map<number, Buffer>): void {
    if (addresses.length === 0) return;
    const { entry } = this;
    const pageAt = (place: number): number => Math.floor((entry + (addresses[place] ?? Number.NaN)) / pageBytes);
    withMemory(process, (memory) => {
      for (let first = 0, end = 0; first < addresses.length; first = end) {
        for (let page = pageAt(first); pageAt(end) === page && page < pageAt(first) + chunkPages; page++)
          end = lastAtMost(addresses, (page + 1) * pageBytes - 1 - entry) + 1;
        const start = addresses[first] ?? 0;
        const length = (addresses[end - 1] ?? 0) - start + unitBytes;
        readSync(memory, chunk, 0, length, entry + start);
        for (let place = first; place < end; place++) {
          const address = addresses[place] ?? 0;
          const at = (address - start) / unitBytes;
          chunkUnits[at] = replace(chunkUnits[at] ?? trap, place, address);
        }
        this.#write(memory, chunk.subarray(0, length), start);
        writes?.set(start, Buffer.from(chunk.subarray(0, length)));
      }
    });
  }

  #write(memory: number, bytes: Buffer, address: number): void {
    const start = this.entry + address;
    writeSync(memory, bytes, 0, bytes.length, start);
    for (let page = Math.floor(start / pageBytes); page * pageBytes < start + bytes.length; page++)
      this.#copiedPages.add(page);
  }
}

function copyOf(batch: Batch): Batch {
  return { ...batch, originals: batch.originals.slice() };
}

/** Only procfs can write to code. */
export function withMemory(process: Process, act: (memory: number) => void): void {
  const memory = openSync(`${folderOf(process)}/mem`, 'r+');
  try {
    act(memory);
  } finally {
    closeSync(memory);
  }
}

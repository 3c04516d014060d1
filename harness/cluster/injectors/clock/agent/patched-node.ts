import { PatchedProcess } from './patched-process.ts';
import { descriptors, procText } from './procfs.ts';
import type { ClockAnswer, ServerRead } from './protocol.ts';

const inspectEveryMs = 200;

/** The wall clock of one node, for all its processes and across its starts. */
export class PatchedNode {
  offsetMs = 0;
  #processes: ReadonlyMap<number, PatchedProcess> = new Map();
  /** The Unix time at which all processes had the first wrong offset; null: not yet, or the clock is true. */
  #wrongSinceMs: number | null = null;
  /** The Unix time at which the clock last became wrong or true. */
  #turnedAtMs = 0;
  #wasEverWrong = false;
  /** It outlives its process, which another fault may kill. */
  #read: ServerRead | null = null;
  /** The program that gives wall-clock deadlines to the kernel past the patch. */
  #stranded: string | null = null;
  #inspectedAtMs = 0;

  turn(offsetMs: number): void {
    if (this.offsetMs === 0 || offsetMs === 0) {
      this.#inspect();
      this.#wrongSinceMs = null;
      this.#turnedAtMs = Date.now();
      this.#read = null;
    }
    this.offsetMs = this.#stranded === null ? offsetMs : 0;
    this.#wasEverWrong ||= this.offsetMs !== 0;
  }

  /** Gives the offset to `pids`, which are all processes of the node. */
  sweep(pids: readonly number[]): void {
    this.#processes = new Map(pids.map((pid) => [pid, this.#processes.get(pid) ?? new PatchedProcess(pid)]));
    for (const one of this.#processes.values()) one.keep(this.offsetMs);
    if (this.offsetMs !== 0) this.#wrongSinceMs ??= Date.now();
    if (performance.now() - this.#inspectedAtMs < inspectEveryMs) return;
    this.#inspect();
    if (this.#read === null) this.#lookForRead();
  }

  answer(reads: boolean): ClockAnswer {
    const living = [...this.#processes.values()].filter(({ state }) => state !== 'absent');
    const isComplete = living.every(({ state }) => state === 'patched');
    if (reads) this.#lookForRead();
    const stranded =
      this.#stranded === null
        ? null
        : `${this.#stranded} gives deadlines on the wall clock directly to the kernel, so a wrong clock would make it hang or spin`;
    return {
      processes: living.length,
      isTrue: this.offsetMs === 0 && !living.some(({ isWrong }) => isWrong),
      read: reads && isComplete ? this.#read : null,
      obstacle: stranded ?? living.find(({ failure }) => failure !== null)?.failure ?? null,
      isHarmed: this.#stranded !== null && this.#wasEverWrong,
    };
  }

  #inspect(): void {
    this.#inspectedAtMs = performance.now();
    for (const one of this.#processes.values())
      if (one.hasStrandedWait(this.offsetMs !== 0)) this.#stranded ??= one.program;
  }

  #lookForRead(): void {
    const sinceMs = this.#wrongSinceMs;
    if (sinceMs === null) return;
    const notes = [...this.#processes.values()].flatMap((one) => {
      const note = one.note();
      if (note === null) return [];
      // A process may read the wrong time before the last process of the node has got it.
      const isEarly = note.atMs >= this.#turnedAtMs && note.aheadMs !== 0;
      return note.atMs > sinceMs || isEarly ? [{ ...note, one }] : [];
    });
    if (notes.length === 0) return;
    const servers = serverPids(notes.map(({ one }) => one.pid));
    const [latest] = notes.filter(({ one }) => servers.includes(one.pid)).sort((a, b) => b.atMs - a.atMs);
    if (latest !== undefined) this.#read = { program: latest.one.program, aheadMs: latest.aheadMs };
  }
}

const listening = '0A';

/** Those of a node's processes that listen on a TCP port, or hold a connection to such a port. A shell or a helper beside them does not. */
function serverPids(pids: readonly number[]): readonly number[] {
  const [first] = pids;
  if (first === undefined) return [];
  const table = procText(first, 'net/tcp') + procText(first, 'net/tcp6');
  const sockets = Array.from(table.matchAll(/^ *\d+: \w+:(\w+) \S+ (\w+)(?: +\S+){5} +([1-9]\d*)/gm));
  const ports = new Set(sockets.filter(([, , state]) => state === listening).map(([, port]) => port));
  const served = new Set(sockets.filter(([, port]) => ports.has(port)).map(([, , , inode]) => `socket:[${inode}]`));
  return pids.filter((pid) => [...descriptors(pid).values()].some((target) => served.has(target)));
}

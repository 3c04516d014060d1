import { writeFileSync } from 'node:fs';
import { fileTextOrNull, orElse, sum } from '#foundation';
import { SECOND } from '../linux.ts';
import type { Process } from '../processes/process.ts';
import { bytesInMemoryBelow } from '../sandbox/mounts.ts';
import type { Host } from './host.ts';
import { memoryFiles, usualMemoryBytes } from './kernel-files.ts';

const pageBytes = 4096;
/** No thread fills small pages faster. */
const bytesPerNsMax = 32;
/** The mappings of shared memory that belongs to no file system. */
const sharedMappings = /^\S+ ...s \S+ \S+ \d+ +\/(?:dev\/zero|SYSV|memfd:).*\n(?:.*\n)*?Pss: +(\d+)/gm;

/** Unwinds the supervisor from the step of a thread whose host has more memory than its limit. */
export class OutOfMemory extends Error {}

/** What a count has found. `faults`: of each process until then. */
type Count = Readonly<{ bytes: number; faults: ReadonlyMap<Process, number> }>;

/**
 * The memory of a node: the pages that its processes have touched, and its file systems in memory. Counting is slow. So it is left out while
 * the node has run for too little real time, or too few page faults have happened, to reach the limit. That never changes the answer, so a run repeats.
 */
export class HostMemory {
  /** That of the host whose thread has had the last turn. */
  static #running: HostMemory | null = null;
  readonly limitBytes: number;
  /** The files of /proc and /sys that tell another limit than the usual one, by path. */
  readonly files: Readonly<Record<string, string>>;
  readonly #host: Host;
  #last: Count = { bytes: 0, faults: new Map() };
  /** Of each process at the last look. */
  #faults: Count['faults'] = new Map();
  #safeUntilNs = 0;
  #idleSinceNs = 0;

  constructor(host: Host) {
    const given = host.world.request.memoryBytes?.[host.name];
    this.#host = host;
    this.limitBytes = given ?? usualMemoryBytes;
    this.files = given === undefined ? {} : memoryFiles(given, { hasGroup: true });
  }

  /** What its processes have touched so far. */
  get touchedBytes(): number {
    return sum(Array.from(this.#host.processes.values(), touchedBytes));
  }

  /** Pages outlast the process that has touched them if it has forked, and its faults can no longer be read. */
  noteEnd(): void {
    this.#last = { bytes: Number.POSITIVE_INFINITY, faults: new Map() };
  }

  /** A host takes no memory while the threads of other hosts run. */
  beginTurn(): void {
    const last = HostMemory.#running;
    if (last === this) return;
    const nowNs = realNs();
    if (last !== null) last.#idleSinceNs = nowNs;
    this.#safeUntilNs += nowNs - this.#idleSinceNs;
    HostMemory.#running = this;
  }

  /** Call it when a process stops at a call. `stepped` null: during a long step. @throws OutOfMemory */
  check(stepped: Process | null): void {
    if (!this.#host.isNode) return;
    const nowNs = realNs();
    if (nowNs < this.#safeUntilNs) return;
    const inFiles = bytesInMemoryBelow(this.#host.root.outside('/', false));
    const faults = new Map(Array.from(this.#host.processes.values(), (one) => [one, faultsOf(one)]));
    const newFaults = sum([...faults].map(([one, count]) => count - (this.#last.faults.get(one) ?? 0)));
    let usedBytes = inFiles + this.#last.bytes + newFaults * pageBytes;
    if (usedBytes > this.limitBytes) {
      const bytes = sum([...faults.keys()].map(touchedBytes));
      usedBytes = inFiles + bytes;
      const taken = stepped === null ? 0 : pageBytes * ((faults.get(stepped) ?? 0) - (this.#faults.get(stepped) ?? 0));
      if (usedBytes + (stepped === null ? 0 : Math.min(taken, freedBytes(stepped))) > this.limitBytes)
        throw new OutOfMemory();
      if (stepped !== null) this.#last = { bytes, faults };
    }
    if (stepped === null) return;
    for (const one of faults.keys()) forgetPeak(one);
    this.#faults = faults;
    this.#safeUntilNs = nowNs + (this.limitBytes - usedBytes) / bytesPerNsMax;
  }
}

/** Each stop reads this clock, and it is the cheapest that Node has. */
function realNs(): number {
  return process.uptime() * SECOND;
}

function faultsOf({ pid }: Process): number {
  const stat = fileTextOrNull(`/proc/${pid}/stat`) ?? '';
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return Number(fields[7] ?? 0) + Number(fields[9] ?? 0);
}

/** A page that several processes share counts once. Mapped files do not count, because Linux could drop their pages. Nor does code with breakpoints. */
function touchedBytes({ pid, parent, space }: Process): number {
  if (parent?.space === space && !parent.hasEnded) return 0;
  const rollup = fileTextOrNull(`/proc/${pid}/smaps_rollup`) ?? '';
  const mappings = bytesIn(rollup, 'Pss_Shmem') > 2 ** 20 ? (fileTextOrNull(`/proc/${pid}/smaps`) ?? '') : '';
  const shared = sum(Array.from(mappings.matchAll(sharedMappings), ([, kilobytes]) => 1024 * Number(kilobytes)));
  return (
    bytesIn(rollup, 'Pss_Anon') +
    bytesIn(rollup, 'SwapPss') -
    bytesIn(rollup, 'LazyFree') +
    shared -
    space.breakpoints.copiedBytes
  );
}

/** How far the process is below its peak. One step may take memory and free it again. */
function freedBytes({ pid }: Process): number {
  const status = fileTextOrNull(`/proc/${pid}/status`) ?? '';
  return bytesIn(status, 'VmHWM') - bytesIn(status, 'VmRSS');
}

function forgetPeak({ pid }: Process): void {
  orElse(() => writeFileSync(`/proc/${pid}/clear_refs`, '5'), undefined);
}

function bytesIn(text: string, name: string): number {
  return 1024 * Number(new RegExp(String.raw`^${name}:\s+(\d+)`, 'm').exec(text)?.[1] ?? 0);
}

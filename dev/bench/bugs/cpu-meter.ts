import { readFileSync } from 'node:fs';
import { orElse } from '#foundation';

/** The programs of Ballotproof in a simulated hunt. */
export type Program = 'command' | 'supervisor' | 'controller';

const msPerTick = 10;

/** Measures the CPU time of a running command and of all processes below it. It only reads `/proc`, so it works with any checkout. */
export class CpuMeter {
  readonly #pid: number;
  /** By the id and the start time of a process. */
  readonly #seen = new Map<string, Readonly<{ program: Program | null; ms: number }>>();
  #totalMs = 0;

  constructor(pid: number) {
    this.#pid = pid;
  }

  /** Returns the CPU time so far, including that of the processes that have ended. */
  sample(): number {
    // A sample misses a process that ends while its parent is read.
    this.#totalMs = Math.max(this.#totalMs, this.#visit(this.#pid));
    return this.#totalMs;
  }

  /** The CPU time of all processes of this program, each up to its last sample. */
  msOf(program: Program): number {
    return [...this.#seen.values()].reduce((sum, one) => sum + (one.program === program ? one.ms : 0), 0);
  }

  #visit(pid: number): number {
    const read = (file: string): string => orElse(() => readFileSync(`/proc/${pid}/${file}`, 'utf8'), '');
    const fields = read('stat').split(') ').at(-1)?.split(' ') ?? [];
    const [user = 0, system = 0, endedUser = 0, endedSystem = 0] = fields.slice(11, 15).map(Number);
    const key = `${pid} ${fields[19]}`;
    const args = read('cmdline');
    // A process that is ending has no arguments any more.
    const named = args === '' ? (this.#seen.get(key)?.program ?? null) : programOf(args);
    this.#seen.set(key, { program: pid === this.#pid ? 'command' : named, ms: msPerTick * (user + system) });
    const children: readonly string[] = read(`task/${pid}/children`).match(/\d+/g) ?? [];
    const belowMs = children.reduce((sum, child) => sum + this.#visit(Number(child)), 0);
    return msPerTick * (user + system + endedUser + endedSystem) + belowMs;
  }
}

function programOf(args: string): Program | null {
  if (args.includes('/simulated-controller.')) return 'controller';
  return args.includes('/simulator/main.') ? 'supervisor' : null;
}

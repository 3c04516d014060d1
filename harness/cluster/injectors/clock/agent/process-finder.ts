import { readdirSync, readFileSync } from 'node:fs';
import { procText } from './procfs.ts';
import type { NodeMark } from './protocol.ts';

/** A new process gets its environment or its control group a moment after it appears. */
const undecidedMs = 1_000;

type Seen = { readonly sinceMs: number; node: string | null };

/** Finds the processes of nodes. No other process is ever patched. */
export class ProcessFinder {
  readonly #marks = new Map<string, NodeMark>();
  readonly #seen = new Map<number, Seen>();
  #census = '';
  #isMarkNew = false;

  watch(node: string, mark: NodeMark): void {
    this.#marks.set(node, mark);
    this.#isMarkNew = true;
  }

  find(): ReadonlyMap<string, readonly number[]> {
    const nowMs = performance.now();
    this.#list(nowMs);
    const found = new Map<string, number[]>();
    for (const [pid, seen] of this.#seen) {
      if (this.#isMarkNew || nowMs - seen.sinceMs < undecidedMs) seen.node ??= this.#nodeOf(pid);
      if (seen.node !== null) found.set(seen.node, [...(found.get(seen.node) ?? []), pid]);
    }
    this.#isMarkNew = false;
    return found;
  }

  /** Lists the processes if their number or the last pid has changed. An ended process is forgotten long before its pid is used again. */
  #list(nowMs: number): void {
    const census = readFileSync('/proc/loadavg', 'latin1').replace(/.*\//, '');
    if (census === this.#census && !this.#isMarkNew && /[1-9]\d*\s*$/.test(census)) return;
    const sinceMs = this.#census === '' ? -undecidedMs : nowMs;
    this.#census = census;
    const pids = new Set(readdirSync('/proc').map(Number).filter(Number.isInteger));
    for (const pid of this.#seen.keys()) if (!pids.has(pid)) this.#seen.delete(pid);
    for (const pid of pids) if (!this.#seen.has(pid)) this.#seen.set(pid, { sinceMs, node: null });
  }

  #nodeOf(pid: number): string | null {
    const marks = [...this.#marks];
    const file = marks[0]?.[1].file ?? 'cgroup';
    const own = procText(pid, file);
    const marked = marks.find(([, { text }]) => own.includes(text))?.[0] ?? null;
    if (marked !== null || file === 'cgroup') return marked;
    // Servers such as Redis overwrite their environment.
    const [, parent, , session] = procText(pid, 'stat')
      .replace(/^.*\) /s, '')
      .split(' ')
      .map(Number);
    const inSession = session === undefined ? undefined : marks.find(([, mark]) => mark.session === session)?.[0];
    return inSession ?? this.#seen.get(parent ?? 0)?.node ?? null;
  }
}

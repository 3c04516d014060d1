import type { LocalRead, Op } from '#checker';
import { isObject } from '#foundation';
import type { RunWorkload } from '#harness/judge';
import { keysWritten, valuesRead } from '#workloads';

type KeyUse = {
  isUnordered: boolean;
  /** Whether a write had no answer, so that it may take effect at any time. */
  mayChange: boolean;
  /** The request and the response of the last acknowledged write, and the values of the final reads. */
  written: readonly unknown[];
  readonly read: unknown[];
};

/** The keys of a run as its clients sent them, and what they should hold in the end. The one object of a workload without keys is `""`. */
export class UsedKeys {
  /** The key of the last acknowledged write; null: there was none. */
  newest: string | null = null;
  readonly #workload: Pick<RunWorkload, 'partOf'>;
  readonly #uses = new Map<string, KeyUse>();
  readonly #requests = new Map<number, unknown>();

  constructor(workload: Pick<RunWorkload, 'partOf'>) {
    this.#workload = workload;
  }

  /** Those for which a write was tried, in the order of their first one. */
  get all(): readonly string[] {
    return [...this.#uses.keys()];
  }

  take(op: Op): void {
    const { process, type, f, value, final } = op;
    if (process === 'nemesis') return;
    const part = this.#workload.partOf(process);
    if (final === true) {
      if (type === 'ok')
        for (const [key, read] of valuesRead(part, op)) this.#uses.get(key)?.read.push(part.contentsOf?.(read) ?? read);
      return;
    }
    if (type === 'invoke') this.#requests.set(process, value);
    const isTransaction = part.operations[f]?.access === 'transaction';
    for (const key of keysWritten(part, op)) {
      const use = this.#uses.get(key) ?? { isUnordered: !isTransaction, mayChange: false, written: [], read: [] };
      this.#uses.set(key, use);
      use.mayChange ||= type === 'info';
      if (type === 'ok') this.newest = key;
      if (type === 'ok' && !isTransaction)
        use.written = f === 'cas' && Array.isArray(value) ? [value[1]] : [this.#requests.get(process), value];
    }
  }

  /** Whether nodes may list the elements of a key in any order, as for a set. The lists of transactions have an order. */
  isUnordered(key: string): boolean {
    return this.#uses.get(key)?.isUnordered === true;
  }

  /** Whether a node's value, as JSON, may be that of the last write. After a write without an answer, any value may. */
  mayBeLast(key: string, text: string): boolean {
    const { written = [], mayChange = false } = this.#uses.get(key) ?? {};
    return written.length === 0 || mayChange || this.compare(key, text).shows === 'write';
  }

  /** Compares a node's value, as JSON, with the clients' view. The node may wrap or pad a value, so it only has to contain its words. */
  compare(key: string, text: string): Pick<LocalRead, 'shows' | 'read' | 'mayChange'> {
    const { read = [], written = [], mayChange = false } = this.#uses.get(key) ?? {};
    const words = new Set(wordsIn(JSON.parse(text)));
    const known = (read.length > 0 ? read : written).filter((value) => wordsIn(value).length > 0);
    if (known.some((value) => wordsIn(value).every((word) => words.has(word)))) return { shows: 'write' };
    if (read.length === 0 || known.length === 0) return {};
    return { shows: 'other', read: JSON.stringify(known[0]), ...(mayChange && { mayChange }) };
  }
}

function wordsIn(value: unknown): readonly string[] {
  if (Array.isArray(value) || isObject(value)) return Object.values(value).flatMap(wordsIn);
  return typeof value === 'string' || typeof value === 'number' ? (String(value).match(/[\p{L}\d]+/gu) ?? []) : [];
}

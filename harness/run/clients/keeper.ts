import type { Op } from '#checker';
import type { PlannedOp } from '#interfaces';
import type { Intent, Workload, WorkloadOptions } from '#workloads';
import { isTaking, keysWritten, onlyObject } from '#workloads';
import { Backlog } from './backlog.ts';
import { OlderKey } from './older-key.ts';

/** When the kept state is read through each node: once, or again and again with a pause. */
export type Round = Readonly<{ everyMs: number | null }>;

/** The reads that a node still owes. `process`: the one that is reading. */
type Visit = { keys: readonly string[]; dueNs: number; failures: number; process: number | null; isOnce?: true };

/** The pause after a failed read doubles between these limits. */
const retryMs = { min: 50, max: 400 } as const;

/** A cache that has missed a write during a fault is stale only until the next write, so this many keys are read right after the heal. */
const recentKeys = 3;

/**
 * Follows the operations of one workload. Chooses the state that is kept from before each fault, and the reads of it. A node that has
 * answered them also gets a write to an older key.
 */
export class Keeper {
  readonly #part: Workload;
  readonly #nodes: readonly string[];
  readonly #slowness: number;
  readonly #backlog: Backlog | null;
  readonly #older: OlderKey;
  readonly #visits = new Map<string, Visit>();
  readonly #recentMax: number;
  #everyMs: number | null = null;
  #lastWritten: string | undefined;
  /** The keys that were written last, the newest first. */
  #recent: readonly string[] = [];
  /** The keys that were kept at the latest fault and at the first one. */
  #kept: readonly string[] = [];

  /** `slowness` stretches the pauses after failed reads. `mayCache`: the keys that were written last are read too. */
  constructor(
    part: Workload,
    nodes: readonly string[],
    { slowness, mayCache, options }: Readonly<{ slowness: number; mayCache: boolean; options: WorkloadOptions }>,
  ) {
    this.#older = new OlderKey(part, options);
    this.#recentMax = mayCache && part.kept?.kind === 'retired' ? recentKeys : 0;
    this.#slowness = slowness;
    this.#part = part;
    this.#nodes = nodes;
    this.#backlog = part.kept?.kind === 'queued' ? new Backlog() : null;
  }

  /** Whether a write was acknowledged that a fault could lose. */
  get hasState(): boolean {
    return this.#newest !== undefined;
  }

  /** Whether a key was written that could be written again after a fault, if the workload does that. */
  get hasOlderKey(): boolean {
    return this.#older.hasChoice;
  }

  /** Whether each node has answered or failed since the last `begin`. */
  get hasAskedAll(): boolean {
    return [...this.#visits.values()].every(({ failures }) => failures > 0);
  }

  get #newest(): string | undefined {
    return this.#backlog === null ? this.#lastWritten : this.#backlog.longest;
  }

  /** Takes a line of the history that belongs to this workload. */
  take(op: Op): void {
    this.#backlog?.take(op);
    const { type, process, timeNs } = op;
    if (type === 'invoke') return;
    const written = type === 'ok' ? keysWritten(this.#part, op).at(-1) : undefined;
    if (written !== undefined) {
      this.#lastWritten = written;
      this.#recent = [...new Set([written, ...this.#recent])].slice(0, this.#recentMax);
    }
    for (const [node, visit] of this.#visits) {
      if (visit.process !== process) continue;
      visit.process = null;
      if (visit.isOnce === true) this.#visits.delete(node);
      else if (type !== 'ok') {
        const pauseMs = this.#slowness * Math.min(retryMs.max, retryMs.min * 2 ** visit.failures);
        visit.dueNs = timeNs + Math.max(this.#everyMs ?? 0, pauseMs) * 1e6;
        visit.failures += 1;
      } else if (this.#everyMs !== null) {
        Object.assign(visit, { keys: visit.keys.toReversed(), dueNs: timeNs + this.#everyMs * 1e6 });
      } else if (visit.keys.length > 1) visit.keys = visit.keys.slice(1);
      else {
        this.#visits.delete(node);
        this.#older.ask(node);
      }
    }
    // In the other kinds, the final reads show every write.
    const isReadNow = this.#older.take(op) && this.#part.kept?.kind === 'retired';
    if (isReadNow && op.node !== undefined && !this.#visits.has(op.node)) this.askForNewest([op.node]);
  }

  /** Keeps the newest state. Returns the key that must not be written again; null: there is none. */
  keep(): string | null {
    const newest = this.#newest;
    if (newest === undefined) return null;
    this.#kept = [...new Set([newest, ...this.#kept.slice(-1)])];
    const isRetired = this.#part.kept?.kind === 'retired';
    this.#older.choose(isRetired ? this.#kept : []);
    return isRetired ? newest : null;
  }

  /** Begins to read through each of the nodes, in place of the earlier reads. Null: only ends those. */
  begin(round: Round | null, nodes: readonly string[] = this.#nodes): void {
    this.#visits.clear();
    this.#everyMs = round?.everyMs ?? null;
    const isByKept = this.#backlog === null && this.#kept.length > 0;
    const kept = isByKept ? this.#kept : [this.#newest].filter((key) => key !== undefined);
    const keys = this.#everyMs === null ? [...new Set([...this.#recent, ...kept, ...this.#older.toReadFirst])] : kept;
    // The dequeues of the workload read a single queue all the time.
    if (round === null || keys.length === 0 || (this.#backlog !== null && keys[0] === onlyObject)) return;
    for (const node of this.#readable(nodes)) this.#visits.set(node, { keys, dueNs: 0, failures: 0, process: null });
  }

  /** What a node without clients has lost shows in the reads through the others. */
  #readable(nodes: readonly string[]): readonly string[] {
    return nodes.every((node) => this.#nodes.includes(node)) ? nodes : this.#nodes;
  }

  /** Reads the key that was just written through these nodes, with one attempt each. */
  askForNewest(nodes: readonly string[]): void {
    const key = this.#backlog === null ? this.#lastWritten : undefined;
    for (const node of nodes.filter((one) => this.#nodes.includes(one)))
      if (key !== undefined && (this.#visits.get(node)?.process ?? null) === null)
        this.#visits.set(node, { keys: [key], dueNs: 0, failures: 0, process: null, isOnce: true });
  }

  /** A read that is due at a node for which `processAt` has a free process. It counts as issued. */
  nextRead(
    nowNs: number,
    processAt: (node: string) => number | undefined,
  ): (Intent & { process: number; node: string }) | null {
    for (const [node, visit] of this.#visits) {
      if (visit.process !== null || visit.dueNs > nowNs) continue;
      const [read] = this.#part.finalReads?.(visit.keys.slice(0, 1)) ?? [];
      const process = read !== undefined && this.allows(read) ? processAt(node) : undefined;
      if (read === undefined || process === undefined) continue;
      visit.process = process;
      return { ...read, process, node };
    }
    return null;
  }

  /** The operation that `node` gets in place of one that the workload has drawn. */
  redirect(op: PlannedOp, node: string): PlannedOp {
    return this.#older.redirect(op, node);
  }

  /** Whether an operation leaves some state for the next fault. */
  allows({ f, key }: Intent): boolean {
    return !isTaking(this.#part, f) || this.#backlog?.isLast(key) !== true;
  }
}

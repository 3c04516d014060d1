import type { Cluster, NodeEvent } from '#interfaces';

export type LeaderWatchParts = Readonly<{
  cluster: Pick<Cluster, 'nodes' | 'status' | 'clock'>;
  intervalMs: number;
  onChange: (leader: string) => void;
}>;

/** Polls cost as much as operations. They only have to find a leader that neither syncs nor logs. */
const asksPerInterval = 1.5;
/** A node that claims to lead syncs all the time, so it is asked at most this often. */
const asksOfLeaderPerInterval = 8;

/**
 * Knows the leader. A leader that was cut off may claim to lead for a long time, so the leader is the node that began to claim it last.
 * A node is asked at once when it syncs or logs, because a new leader usually does one of these first.
 */
export class LeaderWatch {
  /** Null: no node is known to lead. */
  leader: string | null = null;
  readonly #parts: LeaderWatchParts;
  /** The round that each node claims to lead; -1: it names none. */
  readonly #claims = new Map<string, number>();
  readonly #askedNs = new Map<string, number>();
  /** The nodes that owe an answer, and whether they have to be asked again after it. */
  readonly #open = new Map<string, boolean>();

  constructor(parts: LeaderWatchParts) {
    this.#parts = parts;
  }

  /** Asks all nodes again and again, until `signal` aborts. */
  async poll(signal: AbortSignal): Promise<void> {
    const { cluster, intervalMs } = this.#parts;
    while (!signal.aborted) {
      for (const node of cluster.nodes) void this.#ask(node);
      await cluster.clock.sleep(intervalMs / asksPerInterval, signal).catch(() => undefined);
    }
  }

  take({ kind, node }: NodeEvent): void {
    const { cluster, intervalMs } = this.#parts;
    if (kind === 'exit') this.#drop(node);
    if (kind !== 'sync' && kind !== 'log-line') return;
    const sinceMs = (cluster.clock.nowNs() - (this.#askedNs.get(node) ?? 0)) / 1e6;
    if (this.#claims.has(node) && sinceMs < intervalMs / asksOfLeaderPerInterval) return;
    if (this.#open.has(node)) this.#open.set(node, true);
    else void this.#ask(node);
  }

  async #ask(node: string): Promise<void> {
    const { cluster, intervalMs, onChange } = this.#parts;
    if (this.#open.has(node)) return;
    this.#open.set(node, false);
    this.#askedNs.set(node, cluster.clock.nowNs());
    const report = await cluster.status(node, intervalMs).catch(() => null);
    const isOutdated = this.#open.get(node) === true;
    this.#open.delete(node);
    const round = report?.round?.number ?? -1;
    if (report?.leads === false) this.#drop(node);
    else if (report !== null && this.#claims.get(node) !== round) {
      this.#claims.set(node, round);
      this.leader = node;
      onChange(node);
    }
    if (isOutdated && report?.leads === false) void this.#ask(node);
  }

  #drop(node: string): void {
    this.#claims.delete(node);
    if (this.leader === node) this.leader = [...this.#claims.keys()].at(-1) ?? null;
  }
}

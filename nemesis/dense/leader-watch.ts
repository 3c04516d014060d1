import type { Cluster, NodeEvent } from '#interfaces';

export type LeaderWatchParts = Readonly<{
  cluster: Pick<Cluster, 'nodes' | 'status' | 'clock'>;
  intervalMs: number;
  onChange: (leader: string) => void;
}>;

/** Polls cost as much as operations. They only have to find a leader that neither syncs nor logs, or whose line was missed. */
const pollIntervals = { usual: 2 / 3, withLines: 2 } as const;
/** Nodes sync all the time, so each is asked at most this often, unless a new leader is expected. */
const asksPerInterval = 8;
/** For this time after its answer, a leader is not asked again. Without lines, it may have handed over unnoticed. */
const trusted = { ms: 10, withLinesIntervals: 1 / 2 } as const;
/** The answer of a rival may come this much later than that of the leader. */
const rivalMs = 5;
const refreshIntervals = 1 / 10;
/** A node may write its line before its status shows the new role. */
const lineLagIntervals = 1 / 50;

/**
 * Knows the leader. A leader that was cut off may claim to lead for a long time, so the leader is the node that began to claim it last.
 * A node is asked at once when it syncs or logs, because a new leader usually does one of these first. Once the line of `leaderLog` has
 * announced a leader, a node is asked only after that line.
 */
export class LeaderWatch {
  /** Null: no node is known to lead. */
  leader: string | null = null;
  readonly #parts: LeaderWatchParts;
  /** The round that each node claims to lead; -1: it names none. */
  readonly #claims = new Map<string, number>();
  readonly #askedNs = new Map<string, number>();
  /** The answers that nodes owe. */
  readonly #open = new Map<string, Promise<boolean>>();
  /** The nodes that have done something since their open question was sent. */
  readonly #outdated = new Set<string>();
  #confirmedNs = Number.NEGATIVE_INFINITY;
  #hasLines = false;

  constructor(parts: LeaderWatchParts) {
    this.#parts = parts;
  }

  /** The events that `take` needs while somebody waits for the leader. It always needs exits and the lines of leaders. */
  get hints(): readonly NodeEvent['kind'][] {
    return this.#hasLines ? [] : ['sync', 'log-line'];
  }

  /** Asks all nodes again and again, until `signal` aborts. */
  async poll(signal: AbortSignal): Promise<void> {
    const { cluster, intervalMs } = this.#parts;
    while (!signal.aborted) {
      if (!(this.#hasLines && this.#isTrusted)) for (const node of cluster.nodes) void this.#ask(node);
      const pauseMs = intervalMs * (this.#hasLines ? pollIntervals.withLines : pollIntervals.usual);
      await cluster.clock.sleep(pauseMs, signal).catch(() => undefined);
    }
  }

  /** Makes sure that the known leader is not outdated. It takes no time just after an answer, and otherwise about one round trip. */
  async refresh(): Promise<void> {
    const { cluster, intervalMs } = this.#parts;
    const { leader } = this;
    if (leader === null || this.#isTrusted) return;
    const over = new AbortController();
    const rest = (ms: number): Promise<void> => cluster.clock.sleep(ms, over.signal).catch(() => undefined);
    const rivals = this.#hasLines ? [] : cluster.nodes.filter((node) => node !== leader).map((node) => this.#ask(node));
    const all = [...rivals, this.#ask(leader)];
    const claim = new Promise<void>((resolve) => {
      for (const answer of all) void answer.then((leads) => leads && resolve());
    });
    // A paused node never answers.
    const enough = Promise.race([claim, Promise.all(rivals)]).then(() => rest(rivalMs));
    await Promise.race([Promise.all(all), enough, rest(intervalMs * refreshIntervals)]);
    over.abort('refreshed');
  }

  /** `isChangeDue`: somebody waits for a new leader. */
  take({ kind, node }: NodeEvent, isChangeDue = false): void {
    const { cluster, intervalMs } = this.#parts;
    if (kind === 'exit') this.#drop(node);
    if (kind === 'leader-line') void this.#followLine(node);
    if (!this.hints.includes(kind)) return;
    const sinceMs = (cluster.clock.nowNs() - (this.#askedNs.get(node) ?? 0)) / 1e6;
    const isEager = !this.#claims.has(node) && (isChangeDue || this.leader === null);
    if (isEager || sinceMs >= intervalMs / asksPerInterval) void this.#askAnew(node);
  }

  get #isTrusted(): boolean {
    const { cluster, intervalMs } = this.#parts;
    const trustedMs = this.#hasLines ? intervalMs * trusted.withLinesIntervals : trusted.ms;
    return this.leader !== null && cluster.clock.nowNs() - this.#confirmedNs <= trustedMs * 1e6;
  }

  async #followLine(node: string): Promise<void> {
    const { cluster, intervalMs } = this.#parts;
    this.#claims.delete(node); // its next claim is a new one
    let leads = await this.#askAnew(node);
    if (!leads) leads = await cluster.clock.sleep(intervalMs * lineLagIntervals).then(() => this.#ask(node));
    this.#hasLines ||= leads;
  }

  #askAnew(node: string): Promise<boolean> {
    if (this.#open.has(node)) this.#outdated.add(node);
    return this.#ask(node);
  }

  /** Whether the node claims to lead. */
  #ask(node: string): Promise<boolean> {
    const answer = this.#open.get(node) ?? this.#askNow(node);
    this.#open.set(node, answer);
    return answer;
  }

  async #askNow(node: string): Promise<boolean> {
    const { cluster, intervalMs, onChange } = this.#parts;
    this.#askedNs.set(node, cluster.clock.nowNs());
    const report = await cluster.status(node, intervalMs).catch(() => null);
    const isOutdated = this.#outdated.delete(node);
    this.#open.delete(node);
    if (report === null) return false;
    if (!report.leads) {
      this.#drop(node);
      return isOutdated && this.#ask(node);
    }
    const round = report.round?.number ?? -1;
    const isNew = this.#claims.get(node) !== round;
    this.#claims.set(node, round);
    if (isNew) this.leader = node;
    if (this.leader === node) this.#confirmedNs = cluster.clock.nowNs();
    if (isNew) onChange(node);
    return true;
  }

  #drop(node: string): void {
    this.#claims.delete(node);
    if (this.leader !== node) return;
    this.leader = [...this.#claims.keys()].at(-1) ?? null;
    this.#confirmedNs = Number.NEGATIVE_INFINITY;
  }
}

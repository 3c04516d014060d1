import { logMessage } from '#foundation';
import type { Cluster, NodeEvent } from '#interfaces';
import { LeaderSigns } from './leader-signs.ts';

export type LeaderWatchParts = Readonly<{
  cluster: Pick<Cluster, 'nodes' | 'status' | 'clock'>;
  intervalMs: number;
  /** Whether only the line of `leaderLog` may lead to a question, so that a build with more lines gets the same run (default: false). */
  ignoresLog?: boolean;
  onChange: (leader: string) => void;
}>;

/** Polls cost as much as operations. They only have to find a leader that neither syncs nor logs, or whose line was missed. */
const pollIntervals = { usual: 3, withoutSigns: 2 / 3 } as const;
/** Nodes sync all the time, so each rests for this time between questions, unless a new leader is expected. */
const restIntervals = 1 / 4;
/** For this time after its answer, a leader is not asked again. Only the line of `leaderLog` shows each handover at once. */
const trusted = { ms: 10, withLeaderLogIntervals: 8 } as const;
/** The answer of a rival may come this much later than that of the leader. */
const rivalMs = 5;
/** A line that is known to announce a leader shows most changes. So a refresh then spares the rivals that were asked within this time. */
const rivalIntervals = 1;
const refreshIntervals = 1 / 10;
/** A node may write its line before its status shows the new role. */
const lineLagIntervals = 1 / 50;
const noTerm = -1;

/**
 * Knows the leader, with few questions to the nodes. A leader that was cut off may claim to lead for a long time, so the leader is the node
 * that began to claim it last. A node is asked when it does what a new leader does first: it logs the line of `leaderLog`, or a line that
 * `LeaderSigns` has not ruled out. As long as no line is known, a sync counts too.
 */
export class LeaderWatch {
  /** Null: no node is known to lead. */
  leader: string | null = null;
  readonly #parts: LeaderWatchParts;
  readonly #signs = new LeaderSigns();
  /** The round or term that each node claims to lead. */
  readonly #claims = new Map<string, unknown>();
  readonly #askedNs = new Map<string, number>();
  /** The questions that are on their way. */
  readonly #open = new Map<string, Promise<boolean>>();
  /** The nodes that have to be asked again when they have answered, with the lines that they have written since the question. */
  readonly #due = new Map<string, Set<string>>();
  #confirmedNs = Number.NEGATIVE_INFINITY;
  /** When the process of a leader last ended. */
  #exitedNs = Number.NEGATIVE_INFINITY;
  #hasLeaderLog = false;
  /** Whether somebody waits for a new leader. */
  #isChangeDue = false;

  constructor(parts: LeaderWatchParts) {
    this.#parts = parts;
  }

  /** The events that `take` needs while somebody waits for the leader. It always needs exits and the lines of `leaderLog`. */
  get hints(): readonly NodeEvent['kind'][] {
    if (this.#hasLeaderLog) return [];
    if (this.#parts.ignoresLog === true) return ['sync'];
    return this.#signs.isKnown ? ['log-line'] : ['sync', 'log-line'];
  }

  /** Asks all nodes again and again, until `signal` aborts. If the leader has just been removed, there is no successor to ask for yet. */
  async poll(signal: AbortSignal, isChangeDue: boolean): Promise<void> {
    const { cluster, intervalMs } = this.#parts;
    this.#isChangeDue = isChangeDue;
    signal.addEventListener('abort', () => (this.#isChangeDue = false));
    const isTooEarly =
      isChangeDue &&
      (this.leader !== null || cluster.clock.nowNs() - this.#exitedNs < intervalMs * restIntervals * 1e6);
    for (let asks = !isTooEarly && !this.#isTrusted; !signal.aborted; asks = true) {
      if (asks) for (const node of cluster.nodes) void this.#ask(node);
      const pauseMs = intervalMs * pollIntervals[isChangeDue && this.hints.includes('sync') ? 'withoutSigns' : 'usual'];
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
    const mayLead = (node: string): boolean =>
      node !== leader && !this.#hasLeaderLog && this.#restedFor(node, this.#signs.isKnown ? rivalIntervals : 0);
    const rivals = cluster.nodes.filter(mayLead).map((node) => this.#ask(node));
    const all = [this.#ask(leader), ...rivals];
    const claim = new Promise<void>((resolve) => {
      for (const answer of all) void answer.then((leads) => leads && resolve());
    });
    // A paused node never answers.
    const enough = Promise.race([claim, Promise.all(rivals)]).then(() => rest(rivalMs));
    await Promise.race([Promise.all(all), enough, rest(intervalMs * refreshIntervals)]);
    over.abort('refreshed');
  }

  take(event: NodeEvent): void {
    const { cluster } = this.#parts;
    const { kind, node } = event;
    if (kind === 'exit' && node === this.leader) this.#exitedNs = cluster.clock.nowNs();
    if (kind === 'exit') this.#drop(node);
    if (kind === 'leader-line') void this.#followLine(node);
    if (!this.hints.includes(kind) || node === this.leader) return;
    const words = event.kind === 'log-line' ? logMessage(event.line, cluster.nodes) : null;
    const isExpected = this.#isChangeDue || this.leader === null;
    if (words !== null && words !== '' && this.#signs.isWorthAsking(words, isExpected))
      return void this.#askAnew(node, [words]);
    const isRested = this.#restedFor(node, restIntervals);
    const claim = this.#claims.get(node);
    // Unless a replaced leader names its terms, its next one would look like the old one, so we have to see it step down.
    const mayHaveChanged = claim === undefined ? words === null : claim === noTerm;
    if (mayHaveChanged && (isRested || (isExpected && claim === undefined))) void this.#askAnew(node);
  }

  #restedFor(node: string, intervals: number): boolean {
    const { cluster, intervalMs } = this.#parts;
    return cluster.clock.nowNs() - (this.#askedNs.get(node) ?? 0) >= intervalMs * intervals * 1e6;
  }

  get #isTrusted(): boolean {
    const { cluster, intervalMs } = this.#parts;
    const trustedMs = this.#hasLeaderLog ? intervalMs * trusted.withLeaderLogIntervals : trusted.ms;
    return this.leader !== null && cluster.clock.nowNs() - this.#confirmedNs <= trustedMs * 1e6;
  }

  async #followLine(node: string): Promise<void> {
    const { cluster, intervalMs } = this.#parts;
    this.#claims.delete(node); // its next claim is a new one
    let leads = await this.#askAnew(node);
    if (!leads) leads = await cluster.clock.sleep(intervalMs * lineLagIntervals).then(() => this.#ask(node));
    this.#hasLeaderLog ||= leads;
  }

  /** An open question was sent too early to tell what these lines mean. */
  #askAnew(node: string, lines: readonly string[] = []): Promise<boolean> {
    this.#due.set(node, new Set([...(this.#due.get(node) ?? []), ...lines]));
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
    const lines = this.#due.get(node) ?? new Set<string>();
    this.#due.delete(node);
    this.#askedNs.set(node, cluster.clock.nowNs());
    const report = await cluster.status(node, intervalMs).catch(() => null);
    this.#open.delete(node);
    const round = report?.round?.number ?? report?.term ?? noTerm;
    const isNew = report?.leads === true && this.#claims.get(node) !== round;
    // The lines that came with the answer of a new leader are as good a sign as those before the question.
    if (isNew) for (const words of this.#due.get(node) ?? []) lines.add(words);
    if (lines.size > 0 || this.#isChangeDue) this.#signs.learn(lines, isNew);
    if (report === null) return false;
    if (!report.leads) {
      this.#drop(node);
      return this.#due.has(node) && this.#ask(node);
    }
    this.#due.delete(node);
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

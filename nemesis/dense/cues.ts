import { logMessage } from '#foundation';
import type { Cluster, Exchange, NodeEvent, NodeEvents } from '#interfaces';
import { isWantedExchange, parseExchange } from './answers.ts';
import type { Cue, CueKind, CueOutcome } from './cue.ts';
import { LeaderWatch } from './leader-watch.ts';

export type CuesParts = Readonly<{
  cluster: Pick<Cluster, 'nodes' | 'roles' | 'status' | 'clock' | 'listen' | 'traps'>;
  /** The acknowledged writes of the clients. */
  writes: NodeEvents;
  intervalMs: number;
  /** As in `LeaderWatchParts`. */
  ignoresLog?: boolean;
  signal: AbortSignal;
}>;

type Seen = NodeEvent | Readonly<{ kind: 'leader-change' | 'function'; node: string }>;
type Wanted = Readonly<{
  kind: CueKind | 'exit';
  isMeant: (event: Seen) => boolean;
  withinMs: number;
  name?: string;
  nodes?: readonly string[] | undefined;
}>;

/** A kind of line is rare for this many times, and then whenever its count has doubled. */
const rareCount = 4;
const leaderWithinIntervals = 4;
/** Without a reason, each abort creates an error with a stack. */
const isOver = 'over';

/** Waits for events in a cluster, one at a time. The nodes are watched only during a wait, because each event costs time. */
export class Cues implements Disposable {
  readonly #parts: CuesParts;
  readonly #leaders: LeaderWatch;
  readonly #changes: Disposable | undefined;
  readonly #lineCounts = new Map<string, number>();
  #take: ((event: Seen) => void) | null = null;

  constructor(parts: CuesParts) {
    this.#parts = parts;
    this.#leaders = new LeaderWatch({ ...parts, onChange: (node) => this.#take?.({ kind: 'leader-change', node }) });
    this.#changes = parts.cluster.listen?.(['exit', 'leader-line'], (event) => this.#leaders.take(event));
  }

  /** Waits for the event, and then for `afterMs`. `needsLeader`: `leader` is called next. */
  async waitFor(cue: Cue, needsLeader: boolean): Promise<CueOutcome> {
    const { on, at, among, isOfCallee = false, text, nth, withinMs, afterMs } = cue;
    const { cluster, signal } = this.#parts;
    const startNs = cluster.clock.nowNs();
    const nodes = at === undefined ? among : [at];
    let count = 0;
    let exchange: Exchange | undefined;
    const wanted = parseExchange(text ?? '');
    const isMeant = (event: Seen): boolean => {
      if (nodes?.includes(isOfCallee && event.kind === 'answer' ? event.callee : event.node) === false) return false;
      if ('line' in event && !(text === undefined ? this.#isRare(event.line) : event.line.includes(text))) return false;
      if (event.kind === 'answer') {
        exchange = { caller: event.node, callee: event.callee, words: event.words };
        if (wanted !== null && !isWantedExchange(exchange, wanted, cluster)) {
          if (!isWantedExchange({ ...exchange, words: event.firstWords ?? '' }, wanted, cluster)) return false;
          exchange = { ...exchange, words: wanted.words };
        }
      }
      return ++count >= nth;
    };
    const name = on === 'function' ? text : undefined;
    const node = await this.#wait(
      { kind: on, isMeant, withinMs, ...(name !== undefined && { name, nodes }) },
      needsLeader,
    );
    const waitedMs = Math.round((cluster.clock.nowNs() - startNs) / 1e6);
    if (node !== null && afterMs > 0) await cluster.clock.sleep(afterMs, signal);
    return {
      on,
      node,
      waitedMs,
      ...(name !== undefined && { name }),
      ...(node !== null && exchange !== undefined && { exchange }),
    };
  }

  /** Whether one of the nodes ends in time. */
  async waitForExit(nodes: readonly string[], withinMs: number): Promise<boolean> {
    return (await this.#wait({ kind: 'exit', isMeant: ({ node }) => nodes.includes(node), withinMs }, false)) !== null;
  }

  /** The leader; null: there was none in time. `isWatched`: the last wait has just looked for it. */
  async leader(isWatched: boolean): Promise<string | null> {
    const { intervalMs, signal } = this.#parts;
    const wanted = { kind: 'leader-change', isMeant: () => true } as const;
    if (!isWatched) await this.#leaders.refresh();
    signal.throwIfAborted();
    return this.#leaders.leader ?? this.#wait({ ...wanted, withinMs: intervalMs * leaderWithinIntervals }, true);
  }

  [Symbol.dispose](): void {
    this.#changes?.[Symbol.dispose]();
  }

  /** Returns the node of the event; null: it did not come. */
  async #wait({ kind, isMeant, withinMs, name, nodes }: Wanted, needsLeader: boolean): Promise<string | null> {
    const { cluster, writes, signal } = this.#parts;
    const watchesLeader = needsLeader || kind === 'leader-change';
    const over = new AbortController();
    let node: string | null = null;
    const take = (event: Seen): void => {
      if (node !== null || event.kind !== kind || !isMeant(event)) return;
      node = event.node;
      over.abort(isOver);
    };
    const kinds = new Set<NodeEvent['kind']>(watchesLeader ? this.#leaders.hints : []);
    if (kind !== 'leader-change' && kind !== 'function') kinds.add(kind);
    this.#take = take;
    using _writes = writes(['write'], take);
    using _events = cluster.listen?.([...kinds], (event) => {
      if (watchesLeader) this.#leaders.take(event);
      take(event);
    });
    // The thread waits at the entry, so that the fault comes before the function goes on.
    using _entry =
      name === undefined
        ? null
        : cluster.traps?.set(
            { call: 'write', files: null, nth: 1, delayMs: 1, outcome: 'run', place: { kind: 'entry', name } },
            nodes ?? cluster.nodes,
            (strike) => take({ kind: 'function', node: strike.node }),
          );
    if (watchesLeader) void this.#leaders.poll(over.signal, kind === 'leader-change');
    await cluster.clock.sleep(withinMs, AbortSignal.any([signal, over.signal])).catch(() => undefined);
    over.abort(isOver);
    this.#take = null;
    signal.throwIfAborted();
    return node;
  }

  #isRare(line: string): boolean {
    const kind = logMessage(line, this.#parts.cluster.nodes);
    if (kind === '') return false;
    const count = (this.#lineCounts.get(kind) ?? 0) + 1;
    this.#lineCounts.set(kind, count);
    return count <= rareCount || Number.isInteger(Math.log2(count));
  }
}

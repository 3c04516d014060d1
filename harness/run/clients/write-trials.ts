import type { Op } from '#checker';
import { isJudged, type RunWorkload } from '#harness/judge';
import type { Clock } from '#interfaces';
import { keysWritten } from '#workloads';

/** `burst` lets the clients send a write through each of the nodes now. */
export type Trial = Readonly<{ burst: (nodes: readonly string[], writes: number) => void; signal: AbortSignal }>;

/** The pause between two bursts. It stays short enough for the failures to count as one outage. */
const pause = { firstMs: 100, growth: 1.5, mostMs: 4000 } as const;
/** Reads and failed comparisons tell nothing. If a burst had only those, the next one follows at once, this often. */
const retriesMax = 8;
const latenciesKept = 8;

/** Follows the answers of the clients, and lets them write until something is shown. */
export class WriteTrials {
  /** The index of the last line of the history. */
  lastIndex = -1;
  /** The latest write that has succeeded: the index of its start, and the node that has answered. */
  written: Readonly<{ index: number; node: string | null }> = { index: -1, node: null };
  /** For each node, the index at which the latest request began that it has served, or has refused as a follower does. */
  readonly answered: Map<string, number> = new Map();
  readonly #clock: Clock;
  readonly #partOf: RunWorkload['partOf'];
  readonly #limitErrors: readonly string[];
  readonly #invoked = new Map<number, Op>();
  /** Whether each node has served anything before the first fault. If one has not, any refusal may mean "not the leader". */
  readonly #servedAtFirst = new Map<string, boolean>();
  #hasFollowers: boolean | undefined;
  #latenciesMs: readonly number[] = [];
  #onAnswer: ((retryAt: string | null) => void) | null = null;

  constructor(clock: Clock, { partOf }: Pick<RunWorkload, 'partOf'>, limitErrors: readonly string[] = []) {
    this.#clock = clock;
    this.#partOf = partOf;
    this.#limitErrors = limitErrors;
  }

  /** How long a write takes that nothing holds up. */
  get latencyMs(): number {
    return Math.min(...this.#latenciesMs);
  }

  take(op: Op): void {
    const { process, type, node = '', answeredBy = node, error = '', errorKind = 'unknown' } = op;
    this.lastIndex = op.index;
    if (process === 'nemesis') return void (this.#hasFollowers ??= [...this.#servedAtFirst.values()].includes(false));
    if (type === 'invoke') return void this.#invoked.set(process, op);
    const invoke = this.#invoked.get(process) ?? op;
    this.#invoked.delete(process);
    const isServed = type === 'ok' || this.#limitErrors.includes(error);
    if (this.#hasFollowers === undefined)
      this.#servedAtFirst.set(node, isServed || this.#servedAtFirst.get(node) === true);
    const refusals = ['not-leader', 'maybe-follower', ...(this.#hasFollowers === true ? ['answer', 'unknown'] : [])];
    if (isServed || refusals.includes(errorKind))
      this.answered.set(node, Math.max(invoke.index, this.answered.get(node) ?? 0));
    const part = this.#partOf(process);
    const isWrite = this.#isWrite(invoke);
    if (isWrite && isServed && invoke.index > this.written.index) {
      this.written = { index: invoke.index, node: answeredBy };
      this.#latenciesMs = [...this.#latenciesMs, (op.timeNs - invoke.timeNs) / 1e6].slice(-latenciesKept);
    }
    const saysNothing = isWrite ? type === 'fail' && part.operations[op.f]?.refusedBy === 'value' : type === 'ok';
    this.#onAnswer?.(saysNothing ? node : null);
  }

  /** Sends writes through the nodes, ever more slowly, until `isShown` or for `withinMs`. Returns `isShown`. */
  async until(
    isShown: () => boolean,
    through: () => readonly string[],
    withinMs: number,
    trial: Trial,
  ): Promise<boolean> {
    const shown = new AbortController();
    const over = AbortSignal.any([trial.signal, shown.signal]);
    const since = this.lastIndex;
    const isWriting = (): boolean => [...this.#invoked.values()].some((op) => op.index > since && this.#isWrite(op));
    let retries = 0;
    this.#onAnswer = (retryAt) => {
      if (isShown()) shown.abort('shown');
      else if (retryAt !== null && !isWriting() && retries-- > 0) trial.burst([retryAt], 1);
    };
    const endMs = this.#clock.nowNs() / 1e6 + withinMs;
    for (
      let pauseMs: number = pause.firstMs;
      !isShown() && !over.aborted;
      pauseMs = Math.min(pause.mostMs, pauseMs * pause.growth)
    ) {
      const leftMs = Math.ceil(endMs - this.#clock.nowNs() / 1e6);
      if (leftMs <= 0) break;
      retries = retriesMax;
      trial.burst(through(), 1);
      await this.#clock.sleep(Math.min(pauseMs, leftMs), over).catch(() => undefined);
    }
    this.#onAnswer = null;
    return isShown();
  }

  #isWrite(invoke: Op): boolean {
    const part = this.#partOf(Number(invoke.process));
    return isJudged(part) && keysWritten(part, invoke).length > 0;
  }
}

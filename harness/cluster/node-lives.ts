import { SystemClock, waitUntil } from '#foundation';
import type { Exit, NodeActivity, NodeRestarts } from '#interfaces';
import type { End } from './node-ends.ts';

/** `isOver`: the node is down, and nobody will start it. */
type LivesParts = Readonly<{
  node: string;
  allowedExits: readonly number[];
  isOver(): boolean;
  life(): Promise<unknown>;
}>;

/** A program that has run so long has started well, as in supervisord. */
const steadyMs = 1000;
/** A node that restarts gets several tries. */
const triesMs = 10_000;

/** Tells whether a node stays up, and counts the exits after which it is restarted. Often nothing else shows that a worker works. */
export class NodeLives {
  /** Null: there was none. */
  restarts: NodeRestarts | null = null;
  /** Whether the node is down because it has finished its work. */
  hasFinished = false;
  readonly #parts: LivesParts;
  /** It began with the present life; null: the node is down. */
  #age: SystemClock | null = null;
  #sinceFirstStart: SystemClock | null = null;
  #hasEverFinished = false;
  /** Each clock began with the end of that life. */
  readonly #failures: Readonly<{ since: SystemClock; lifeMs: number; followsFinish: boolean }>[] = [];
  /** The number of those before the last life that has finished. */
  #mended = 0;
  #hasLastFinished = false;

  constructor(parts: LivesParts) {
    this.#parts = parts;
  }

  get activity(): NodeActivity {
    return {
      node: this.#parts.node,
      ageMs: this.#age === null ? null : this.#age.nowNs() / 1e6,
      firstStartAgoMs: (this.#sinceFirstStart?.nowNs() ?? 0) / 1e6,
      hasFinished: this.#hasEverFinished,
      failures: this.#failures.map(({ since, ...life }, at) => ({
        agoMs: since.nowNs() / 1e6,
        ...life,
        isMended: at < this.#mended,
      })),
    };
  }

  /** The length of the last life, if that has ended with an error status. */
  get failedLifeMs(): number | undefined {
    return this.#age === null && !this.#hasLastFinished ? this.#failures.at(-1)?.lifeMs : undefined;
  }

  noteStart(): void {
    this.#age = new SystemClock();
    this.#sinceFirstStart ??= this.#age;
    this.hasFinished = false;
  }

  /** `exit` undefined: the node has not ended by itself. */
  noteEnd(exit: Exit | undefined): void {
    if (this.#isClean(exit)) [this.#hasEverFinished, this.#mended] = [true, this.#failures.length];
    else if (exit !== undefined && 'code' in exit)
      this.#failures.push({
        since: new SystemClock(),
        lifeMs: (this.#age?.nowNs() ?? 0) / 1e6,
        followsFinish: this.#hasLastFinished,
      });
    this.#hasLastFinished = this.#isClean(exit);
    this.#age = null;
  }

  /** A node that ends without an error has finished a piece of work, however short its life was. */
  async noteRestart({ exit, status }: End, tail: Promise<string>): Promise<void> {
    const { node } = this.#parts;
    const { count = 0, logTail: earlier = '', isLooping = false } = this.restarts ?? {};
    this.hasFinished = this.#isClean(exit);
    this.restarts = { node, count: count + 1, status, logTail: earlier, isLooping };
    const logTail = await tail;
    this.restarts = { ...this.restarts, logTail };
  }

  /** Waits for a life that lasts, or that finishes its work. */
  async staysUp(signal: AbortSignal): Promise<boolean> {
    // A busy machine may report an exit late.
    const isSteady = async (): Promise<boolean> =>
      this.hasFinished || ((this.#age?.nowNs() ?? 0) >= steadyMs * 1e6 && (await this.#parts.life()) !== null);
    const isLooping = !(await waitUntil(() => this.#parts.isOver() || isSteady(), { timeoutMs: triesMs, signal }));
    this.restarts &&= { ...this.restarts, isLooping };
    return !isLooping && !this.#parts.isOver();
  }

  #isClean(exit: Exit | undefined): boolean {
    return exit !== undefined && 'code' in exit && [0, ...this.#parts.allowedExits].includes(exit.code);
  }
}

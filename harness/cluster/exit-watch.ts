import { errorMessage, SystemClock, waitUntil } from '#foundation';
import { exitText } from '#harness/stored';
import type { Started } from './drivers.ts';
import { isMissingProgram } from './exit.ts';
import type { Node, NodeParts } from './node.ts';
import type { End, Incarnation, NodeEnds } from './node-ends.ts';
import type { NodeLog } from './node-log.ts';

/** `restarts`: as in `Role`. */
type WatchParts = Pick<NodeParts, 'onEvent' | 'onDeviation'> &
  Readonly<{ ends: NodeEnds; log: NodeLog; restarts: boolean; current(): Incarnation | null }>;

/** The first is as in systemd. A role that always restarts may exit for as long as another one is away, so it waits longer. */
const restartPauseMs = { allowedExit: 100, always: 1000 } as const;

/** Acts on each exit of a node: it restarts the node, or reports the exit. */
export class ExitWatch {
  readonly #node: Node;
  readonly #parts: WatchParts;

  constructor(node: Node, parts: WatchParts) {
    this.#node = node;
    this.#parts = parts;
  }

  /** Waits for the node to exit, and reports an unexpected exit. */
  async watch(current: Incarnation, { exited }: Started): Promise<void> {
    const node = this.#node;
    const end: End = await exited.then(
      (exit) => ({ exit, status: exitText(exit) }),
      (error: unknown) => ({
        status: `is no longer watched: ${error instanceof Error ? error.message : String(error)}`,
      }),
    );
    current.end = end;
    if (current === this.#parts.current()) node.lives.noteEnd(current.askedEnd === 'none' ? end.exit : undefined);
    this.#parts.onEvent('exit');
    if (this.restartIfIntended(current)) return;
    if (await this.#parts.ends.isExpected(current, end.exit))
      return current === this.#parts.current() ? node.upkeep.noteExit().catch(() => undefined) : undefined; // the cluster may be closed
    current.hasFailed = end.exit === undefined || !('code' in end.exit) || end.exit.code !== 0;
    const { recovery } = current;
    if (recovery !== null && end.exit !== undefined && isMissingProgram(end.exit))
      this.#parts.onDeviation(`the shell of ${node.node} could not run its program after ${recovery}`);
    await this.#parts.ends.report(end, recovery);
    const { restartTimeoutMs } = node.driver;
    if (restartTimeoutMs !== undefined) await this.#followRestart(restartTimeoutMs).catch(() => null);
    current.isGivenUp = true;
  }

  restartIfIntended(current: Incarnation): boolean {
    const node = this.#node;
    const { end } = current;
    if (end === null || !this.#parts.ends.isIntended(current, end.exit)) return false;
    if (this.#parts.restarts && !node.isClosed) void node.lives.noteRestart(end, this.#parts.log.tail());
    const pauseMs = restartPauseMs[this.#parts.restarts ? 'always' : 'allowedExit'];
    // An attached container keeps its restart policy, so the engine may be faster.
    const pause =
      node.driver.isAttached === true
        ? waitUntil(async () => (await node.life()) !== null, { timeoutMs: pauseMs, everyMs: 100 })
        : new SystemClock().sleep(pauseMs, new AbortController().signal);
    node.upkeep.restartAfter(pause).catch((error: unknown) => {
      if (this.#parts.restarts && !node.isClosed)
        this.#parts.onDeviation(`${node.node} could not be restarted: ${errorMessage(error)}`);
    });
    return true;
  }

  /** Takes over the node if somebody else restarts it. */
  async #followRestart(timeoutMs: number): Promise<void> {
    const node = this.#node;
    const isBack = async (): Promise<boolean> => node.isClosed || (await node.life()) !== null;
    if (await waitUntil(isBack, { timeoutMs, everyMs: 100 }))
      await node.start(timeoutMs, AbortSignal.timeout(timeoutMs));
  }
}

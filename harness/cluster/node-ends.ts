import { waitUntil } from '#foundation';
import { exitText } from '#harness/stored';
import type { Exit, Fault, UnexpectedExit } from '#interfaces';
import { type AskedEnd, isAskedEnd, isCrashOfMember, isExcusedEnd, isOwnStatus } from './exit.ts';
import type { NodeLog } from './node-log.ts';

export type End = Pick<UnexpectedExit, 'exit' | 'status'>;

/** One start of a node. `end` is null while it runs. `recovery`, until it is ready: what it recovers from. */
export type Incarnation = {
  askedEnd: AskedEnd;
  recovery: string | null;
  end: End | null;
  /** The report of the first crash of another process than the main one. */
  crash?: Promise<void>;
  /** Whether the main process has ended with an error that is reported. */
  hasFailed?: boolean;
  /** Whether it has ended unexpectedly, and the time for a restart by the engine is over. */
  isGivenUp?: boolean;
};

export type EndsParts = Readonly<{
  node: string;
  log: NodeLog;
  stopCodes: readonly number[] | undefined;
  allowedExits: readonly number[];
  /** As in `Role`. */
  restarts: boolean;
  restartsOnlyOnFailure: boolean;
  /** The faults under which the node may stop with an error. */
  excuses(): readonly Fault[];
  isClosed(): boolean;
  onUnexpectedExit(end: Omit<UnexpectedExit, 'atNs'>): void;
}>;

/** A shell ends just after its last command, and then its own exit is reported. */
const wrapperEndMs = 100;

/** Decides whether the end of a node or of one of its processes was expected, and reports the others. */
export class NodeEnds {
  readonly #parts: EndsParts;

  constructor(parts: EndsParts) {
    this.#parts = parts;
  }

  /** Whether the node has ended by itself in a way that its definition allows. A fault that excuses the exit restarts the node itself. */
  isIntended({ askedEnd }: Incarnation, exit: Exit | undefined): boolean {
    return (
      askedEnd === 'none' &&
      exit !== undefined &&
      'code' in exit &&
      (this.#parts.allowedExits.includes(exit.code) || this.#restartsAfter(exit.code)) &&
      this.#parts.excuses().length === 0
    );
  }

  async isExpected({ askedEnd }: Incarnation, exit: Exit | undefined): Promise<boolean> {
    const { log, stopCodes } = this.#parts;
    const excuses = this.#parts
      .excuses()
      .map((fault) => ('variant' in fault ? `${fault.kind}:${fault.variant}` : fault.kind));
    const isClosed = this.#parts.isClosed();
    if (isClosed || exit === undefined) return isClosed || excuses.length > 0;
    // It may have exited just before a kill.
    if ('code' in exit && this.#restartsAfter(exit.code)) return true;
    if (isExcusedEnd(excuses, exit) && !(await isCrashOfMember(excuses, exit, () => log.tail()))) return true;
    return isAskedEnd(askedEnd, exit, stopCodes);
  }

  /** A wrapper may restart a server, or outlive it. */
  async noteCrash(current: Incarnation | null, exit: Exit): Promise<void> {
    if (current === null || (await this.isExpected(current, exit))) return;
    const { recovery } = current;
    current.crash ??= waitUntil(() => current.end !== null, { timeoutMs: wrapperEndMs }).then(() =>
      current.hasFailed === true ? undefined : this.report({ exit, status: exitText(exit) }, recovery),
    );
  }

  async report(end: End, recovery: Incarnation['recovery']): Promise<void> {
    const { node, log } = this.#parts;
    const logTail = await log.tail();
    this.#parts.onUnexpectedExit({ node, ...end, ...(recovery !== null && { startsAfter: recovery }), logTail });
  }

  #restartsAfter(code: number): boolean {
    return this.#parts.restarts && isOwnStatus(code) && !(code === 0 && this.#parts.restartsOnlyOnFailure);
  }
}

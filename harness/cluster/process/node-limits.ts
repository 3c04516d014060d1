import { statSync } from 'node:fs';
import { cutLog, fileTextOrNull, orElse } from '#foundation';

export type LimitedNode = Readonly<{
  logBytes: number | undefined;
  memoryBytes: number | undefined;
  log: string;
  pids(): readonly number[];
  onOutOfMemory(limitBytes: number): void;
}>;

const everyMs = 250;

/** Holds a real node to its limits. It looks four times a second, so the node may pass them for that long. */
export class NodeLimits implements Disposable {
  readonly #node: LimitedNode;
  readonly #timer: NodeJS.Timeout;

  constructor(node: LimitedNode) {
    this.#node = node;
    this.#timer = setInterval(() => this.#look(), everyMs).unref();
  }

  /** The node appends to its log, so it goes on at the cut. */
  limitLog(): void {
    const { log, logBytes } = this.#node;
    if (logBytes !== undefined) orElse(() => statSync(log).size > logBytes && cutLog(log, logBytes), undefined);
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
    this.limitLog();
  }

  #look(): void {
    const { memoryBytes } = this.#node;
    this.limitLog();
    if (memoryBytes === undefined) return;
    const pids = this.#node.pids();
    const exceeds = (file: string, fields: RegExp): boolean =>
      pids
        .flatMap((pid) => [...(fileTextOrNull(`/proc/${pid}/${file}`) ?? '').matchAll(fields)])
        .reduce((bytes, [, kilobytes]) => bytes + 1024 * Number(kilobytes), 0) > memoryBytes;
    // The first count is fast, but has a shared page once for each process.
    if (exceeds('status', /^RssAnon:\s+(\d+)/gm) && exceeds('smaps_rollup', /^Pss_Anon:\s+(\d+)/gm))
      this.#node.onOutOfMemory(memoryBytes);
  }
}

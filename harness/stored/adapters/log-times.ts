import { readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { orElse } from '#foundation';
import type { Clock } from '#interfaces';
import { type LogMark } from '#interfaces';
import { storeText } from '../store-door.ts';

/** When the lines of a node's log were written, in milliseconds since the run began. Stored beside the log. */
export type LogTimes = Readonly<{
  version: 1;
  /** How much later than its line a mark may be; null: the marks are time stamps of the container engine or the simulator. */
  lateMs: number | null;
  marks: readonly LogMark[];
}>;

type TimedLog = Readonly<{ files: Readonly<{ log: string }>; logStamps?: readonly LogMark[] | undefined }>;

const everyMs = 20;

/**
 * Finds the times of a node's log lines without reading them, so neither the node's log format nor its clock matters. It samples the size
 * of a log that grows during the run. A log that is copied from the container engine has the engine's time stamps.
 */
export class LogTimer {
  readonly #log: TimedLog;
  readonly #clock: Pick<Clock, 'nowNs'>;
  readonly #beganAtUnixMs: number;
  readonly #timer: NodeJS.Timeout | undefined;
  #marks: LogMark[] = [];
  #sampledAtMs: number;
  #lateMs = 0;

  constructor(log: TimedLog, clock: Pick<Clock, 'nowNs'>) {
    this.#log = log;
    this.#clock = clock;
    this.#sampledAtMs = this.#nowMs();
    this.#beganAtUnixMs = Date.now() - this.#sampledAtMs;
    if (log.logStamps === undefined) this.#timer = setInterval(() => this.sample(), everyMs).unref();
  }

  sample(): void {
    const sizeBytes = sizeOf(this.#log.files.log);
    const atMs = this.#nowMs();
    if (sizeBytes !== null) {
      if (sizeBytes < (this.#marks.at(-1)?.[0] ?? 0)) this.#marks = []; // the node has begun its log anew
      if (sizeBytes > (this.#marks.at(-1)?.[0] ?? 0)) {
        this.#marks.push([sizeBytes, atMs]);
        this.#lateMs = Math.max(this.#lateMs, atMs - this.#sampledAtMs);
      }
    }
    this.#sampledAtMs = atMs;
  }

  /** Stops sampling and stores the times. */
  close(): void {
    clearInterval(this.#timer);
    const { files, logStamps } = this.#log;
    if (logStamps === undefined) this.sample();
    const marks =
      logStamps?.map(([size, unixMs]): LogMark => [size, unixMs === null ? null : unixMs - this.#beganAtUnixMs]) ??
      this.#marks;
    if (marks.length === 0) return;
    const times: LogTimes = { version: 1, lateMs: logStamps === undefined ? this.#lateMs : null, marks };
    try {
      storeText(timesPath(files.log), `${JSON.stringify(times)}\n`);
    } catch {
      // The cluster must still be removed. The page says that the lines have no times.
    }
  }

  #nowMs(): number {
    return Math.round(this.#clock.nowNs() / 1e6);
  }
}

/** The stored times of the log at `logPath`; null: there are none, or they cannot be read. */
export function readLogTimes(logPath: string): LogTimes | null {
  try {
    const times = JSON.parse(readFileSync(timesPath(logPath), 'utf8')) as LogTimes;
    const isMark = ([size, atMs]: LogMark): boolean =>
      Number.isFinite(size) && (atMs === null || Number.isFinite(atMs));
    return times.version === 1 && times.marks.every(isMark) ? times : null;
  } catch {
    return null;
  }
}

function timesPath(logPath: string): string {
  return join(dirname(logPath), 'log-times.json');
}

function sizeOf(path: string): number | null {
  return orElse(() => statSync(path, { throwIfNoEntry: false })?.size ?? null, null);
}

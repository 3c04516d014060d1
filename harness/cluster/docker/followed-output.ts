import { createReadStream, mkdirSync, writeFileSync } from 'node:fs';
import { appendFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type Docker from 'dockerode';
import { waitUntil } from '#foundation';
import { framedOutput } from './framed-output.ts';
import { type OutputRequest, outputStream, wholeLines } from './saved-output.ts';

/** `path`: a file outside the store, because it gets the secrets too. `since`: as in `OutputRequest`. `signal` ends the following. */
export type FollowedParts = Readonly<{ path: string; since: number; signal: AbortSignal }>;

/** The engine ends its stream with each life of the container. */
const resumeMs = 100;
/** A line that is still unfinished never arrives, so the wait for the newest one ends after this silence. */
const silenceMs = 1000;

/** Keeps the engine's stream of a container's output as it comes. The engine rotates the log of a container that a run has not created. */
export class FollowedOutput {
  readonly #container: Docker.Container;
  readonly #parts: FollowedParts;
  /** The Unix time of the latest line that is kept. */
  #lastMs = 0;
  #sizeBytes = 0;
  #failure: Readonly<{ error: unknown }> | null = null;

  constructor(container: Docker.Container, parts: FollowedParts) {
    this.#container = container;
    this.#parts = parts;
    mkdirSync(dirname(parts.path), { recursive: true });
    writeFileSync(parts.path, '');
    this.#follow().catch((error: unknown) => void (this.#failure = { error }));
  }

  /** All output until now, as `outputStream` gives it. @throws the error that has ended the following, because lines may be missing then */
  async read(): Promise<AsyncIterable<Buffer>> {
    const { since, path } = this.#parts;
    let newestMs = 0;
    for await (const unixMs of this.#lineTimes({ since, tail: 1 }, (stream) => stream)) newestMs = unixMs;
    for (let isMoving = true; isMoving && this.#lastMs < newestMs; ) {
      const before = this.#sizeBytes;
      isMoving = await waitUntil(() => this.#sizeBytes > before || this.#lastMs >= newestMs, { timeoutMs: silenceMs });
    }
    if (this.#failure !== null) throw this.#failure.error;
    return createReadStream(path);
  }

  async #follow(): Promise<void> {
    const { signal } = this.#parts;
    for (;;) {
      const since = Math.max(this.#parts.since, (this.#lastMs + 1) / 1000);
      for await (const unixMs of this.#lineTimes({ since, followsUntil: signal }, (stream) => this.#kept(stream)))
        this.#lastMs = Math.max(this.#lastMs, unixMs);
      await sleep(resumeMs, undefined, { signal });
    }
  }

  async *#kept(stream: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const chunk of stream) {
      await appendFile(this.#parts.path, chunk);
      this.#sizeBytes += chunk.length;
      yield chunk;
    }
  }

  async *#lineTimes(
    request: OutputRequest,
    through: (stream: AsyncIterable<Buffer>) => AsyncIterable<Buffer>,
  ): AsyncGenerator<number> {
    const { Config } = await this.#container.inspect();
    const stream = through(await outputStream(this.#container, request));
    for await (const lines of wholeLines(Config.Tty ? framedOutput(stream) : stream))
      yield lines.reduce((latestMs, { unixMs }) => Math.max(latestMs, unixMs ?? 0), 0);
  }
}

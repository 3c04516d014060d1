import type { Session } from '../definition.ts';

/** A change with its revision, or a notice: the changes up to the revision `compacted` are gone, or those up to `progress` have all been sent. */
export type WatchEvent = Change | Readonly<{ compacted: number }> | Readonly<{ progress: number }>;

type Change = readonly [revision: number, value: unknown];

/** The two things that a client of the workload `watch` does. */
export type WatchClient = Readonly<{
  /** Writes a value, and returns the revision of that change. */
  publish(value: number): Promise<number>;
  /**
   * Opens a stream of the changes after the revision `after`, and resolves when it is connected. The stream must end or throw if its
   * connection is lost. `signal` aborts when it is no longer needed.
   */
  subscribe(after: number, signal: AbortSignal): Promise<AsyncIterable<WatchEvent>> | AsyncIterable<WatchEvent>;
}>;

/** How long a `watch` waits for a first event. */
const waitMs = 100;

/** A session for the workload `watch`. It keeps one stream open between operations, and hands on its events exactly as they arrive. */
export function watchSession(client: WatchClient): Session {
  let stream: Stream | undefined;
  return {
    perform: async (f, value) => {
      if (f === 'publish') return client.publish(value);
      if (stream === undefined || !stream.continues(value.after)) {
        stream?.close();
        stream = new Stream(client, value.after);
      }
      return stream.take();
    },
    close: () => stream?.close(),
  };
}

function isNotice(event: WatchEvent): event is Exclude<WatchEvent, Change> {
  return 'compacted' in event || 'progress' in event;
}

class Stream {
  readonly #closing = new AbortController();
  readonly #connected: Promise<void>;
  readonly #events: WatchEvent[] = [];
  /** The revision that the subscriber has reached; null: the stream is used up. */
  #after: number | null;
  #end: Readonly<{ error: unknown }> | null = null;
  #wake = (): void => undefined;

  constructor(client: WatchClient, after: number) {
    this.#after = after;
    const opened = Promise.resolve().then(() => client.subscribe(after, this.#closing.signal));
    this.#connected = opened.then(
      (events) => void this.#read(events),
      (error: unknown) => this.#stop(error),
    );
  }

  continues(after: number): boolean {
    return after === this.#after;
  }

  /** The changes that have arrived, or else a notice. @throws the error of the stream, after its last event */
  async take(): Promise<unknown> {
    await this.#connected;
    if (this.#events.length === 0 && this.#end === null) await this.#arrival();
    const [first] = this.#events;
    if (first === undefined && this.#end !== null) {
      this.#after = null;
      throw this.#end.error;
    }
    if (first !== undefined && isNotice(first)) {
      this.#after = 'progress' in first ? Math.max(this.#after ?? 0, first.progress) : null;
      return this.#events.shift();
    }
    const notice = this.#events.findIndex(isNotice);
    const changes = this.#events.splice(0, notice < 0 ? Infinity : notice) as readonly Change[];
    this.#after = changes.at(-1)?.[0] ?? this.#after;
    return changes;
  }

  close(): void {
    this.#closing.abort();
  }

  async #read(events: AsyncIterable<WatchEvent>): Promise<void> {
    try {
      for await (const event of events) {
        if (this.#closing.signal.aborted) break;
        this.#events.push(event);
        this.#wake();
      }
      this.#stop(new Error('the stream ended'));
    } catch (error) {
      this.#stop(error);
    }
  }

  #stop(error: unknown): void {
    this.#end = { error };
    this.#wake();
  }

  #arrival(): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, waitMs);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }
}

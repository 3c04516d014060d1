import { setTimeout as sleep } from 'node:timers/promises';
import type { NatsClient } from './nats-client.ts';

const name = 'set';
const readsAtOnce = 200;
/** After a restart of all nodes, the cluster may need a moment to find its streams. */
const searchMs = 3_000;
const searchAgainAfterMs = 250;
const errors = { noMessage: 10_037, noStream: 10_059 } as const;

type ApiError = Readonly<{ err_code: number; description: string }>;
type Peer = Readonly<{ offline?: boolean }>;
type Answer = Readonly<{
  error?: ApiError;
  state?: Readonly<{ first_seq: number; last_seq: number }>;
  cluster?: Readonly<{ leader?: string; replicas?: readonly Peer[] }>;
  message?: Readonly<{ data?: string }>;
}>;

/** The single stream of a test. Its messages use the stream's name as their subject. */
export class JetStream {
  readonly #client: NatsClient;

  constructor(client: NatsClient) {
    this.#client = client;
  }

  async create(replicas: number): Promise<void> {
    accepted(
      await this.#ask('CREATE', {
        name,
        subjects: [name],
        storage: 'file',
        retention: 'limits',
        num_replicas: replicas,
      }),
    );
  }

  /**
   * Whether the stream has a leader and all its nodes. Without a stream: whether the cluster has a leader, since only the
   * leader responds.
   */
  async isReady(): Promise<boolean> {
    const { error, cluster } = await this.#ask('INFO');
    if (error !== undefined) return error.err_code === errors.noStream;
    return cluster?.leader !== undefined && (cluster.replicas ?? []).every(({ offline }) => offline !== true);
  }

  /** The name of the node that orders the messages. */
  async leader(): Promise<string | null> {
    return (await this.#ask('INFO')).cluster?.leader ?? null;
  }

  /** Resolves when the stream has stored the message. */
  async publish(text: string): Promise<void> {
    accepted(JSON.parse(await this.#client.ask(name, text)) as Answer);
  }

  /** All messages, from the node that leads the stream. A stream that was lost has none. */
  async texts(): Promise<readonly string[]> {
    const info = await this.#search();
    if (info.error?.err_code === errors.noStream) return [];
    const { first_seq: first = 0, last_seq: last = 0 } = accepted(info).state ?? {};
    const texts: string[] = [];
    // An empty stream begins at 0, which is not a valid sequence number.
    for (let from = Math.max(first, 1); from <= last; from += readsAtOnce) {
      const count = Math.min(readsAtOnce, last - from + 1);
      const found = await Promise.all(
        Array.from({ length: count }, (_, index) => this.#ask('MSG.GET', { seq: from + index })),
      );
      const kept = found.filter(({ error }) => error?.err_code !== errors.noMessage);
      texts.push(...kept.map((answer) => Buffer.from(accepted(answer).message?.data ?? '', 'base64').toString()));
    }
    return texts;
  }

  async #search(): Promise<Answer> {
    const untilMs = performance.now() + searchMs;
    for (;;) {
      const info = await this.#ask('INFO');
      if (info.error?.err_code !== errors.noStream || performance.now() > untilMs) return info;
      await sleep(searchAgainAfterMs);
    }
  }

  async #ask(what: string, request: object = {}): Promise<Answer> {
    return JSON.parse(await this.#client.ask(`$JS.API.STREAM.${what}.${name}`, JSON.stringify(request))) as Answer;
  }
}

/** @throws Error when JetStream refused */
function accepted(answer: Answer): Answer {
  if (answer.error === undefined) return answer;
  throw new Error(`JetStream answers: ${answer.error.description}`);
}

import { isObject } from '#foundation';
import type { NatsClient } from './nats-client.ts';
import { StreamSubjects } from './stream-subjects.ts';

const pollMax = 10;

/** The workload `log`. Each log is a subject of one stream, and offsets are its sequence numbers. Commits are messages of another subject. */
export class StreamLogs {
  readonly #stream: StreamSubjects;
  /** For each log, how far this client has read its commits, and the highest one. */
  readonly #commits = new Map<string, Readonly<{ seq: number; offset: number | null }>>();

  constructor(client: Pick<NatsClient, 'ask'>) {
    this.#stream = new StreamSubjects(client, ['log.*', 'commit.*']);
  }

  perform(f: string, value: unknown, key: string): Promise<unknown> {
    if (f === 'poll') return this.#poll(key, isObject(value) ? Number(value['from']) : 0);
    if (f === 'committed') return this.#committed(key);
    return this.#stream.store(`${f === 'send' ? 'log' : 'commit'}.${key}`, String(value));
  }

  async #poll(key: string, from: number): Promise<readonly unknown[]> {
    const messages: (readonly [number, number])[] = [];
    for (let seq = from; messages.length < pollMax; ) {
      const stored = await this.#stream.next(`log.${key}`, seq);
      if (stored === null) break;
      messages.push([stored.seq, Number(stored.text)]);
      seq = stored.seq + 1;
    }
    return messages;
  }

  /** A server that has lost the lead may still answer. So this stores an empty message, and reads the commits up to it. */
  async #committed(key: string): Promise<number | null> {
    const mark = await this.#stream.store(`commit.${key}`, '');
    let { seq, offset } = this.#commits.get(key) ?? { seq: 0, offset: null };
    while (seq < mark) {
      const stored = await this.#stream.next(`commit.${key}`, seq + 1);
      if (stored === null) throw new Error('the server that answers is behind');
      seq = stored.seq;
      if (stored.text !== '') offset = Math.max(offset ?? 0, Number(stored.text)); // a copy of an old commit may come late
    }
    this.#commits.set(key, { seq, offset });
    return offset;
  }
}

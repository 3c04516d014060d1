import { DefiniteFailure } from '#definitions';
import { errorMessage, isObject, itemsOf, jsonOrNull } from '#foundation';
import type { NatsClient } from './nats-client.ts';

/** The logs share the stream of the other workloads, so that faults and actions find their leader. */
const stream = 'set';
const subjects = ['log.*', 'commit.*'];
const pollMax = 10;
const errors = { noMessage: 10_037, noStream: 10_059 } as const;

type Fields = Readonly<Record<string, unknown>>;
type Stored = Readonly<{ seq: number; text: string }>;

/** The workload `log`. Each log is a subject of one stream, and offsets are its sequence numbers. Commits are messages of another subject. */
export class StreamLogs {
  readonly #client: Pick<NatsClient, 'ask'>;
  /** For each log, how far this client has read its commits, and the highest one. */
  readonly #commits = new Map<string, Readonly<{ seq: number; offset: number | null }>>();

  constructor(client: Pick<NatsClient, 'ask'>) {
    this.#client = client;
  }

  perform(f: string, value: unknown, key: string): Promise<unknown> {
    if (f === 'poll') return this.#poll(key, isObject(value) ? Number(value['from']) : 0);
    if (f === 'committed') return this.#committed(key);
    return this.#store(`${f === 'send' ? 'log' : 'commit'}.${key}`, String(value));
  }

  async #poll(key: string, from: number): Promise<readonly unknown[]> {
    const messages: (readonly [number, number])[] = [];
    for (let seq = from; messages.length < pollMax; ) {
      const stored = await this.#next(`log.${key}`, seq);
      if (stored === null) break;
      messages.push([stored.seq, Number(stored.text)]);
      seq = stored.seq + 1;
    }
    return messages;
  }

  /** A server that has lost the lead may still answer. So this stores an empty message, and reads the commits up to it. */
  async #committed(key: string): Promise<number | null> {
    const mark = await this.#store(`commit.${key}`, '');
    let { seq, offset } = this.#commits.get(key) ?? { seq: 0, offset: null };
    while (seq < mark) {
      const stored = await this.#next(`commit.${key}`, seq + 1);
      if (stored === null) throw new Error('the server that answers is behind');
      seq = stored.seq;
      if (stored.text !== '') offset = Math.max(offset ?? 0, Number(stored.text)); // a copy of an old commit may come late
    }
    this.#commits.set(key, { seq, offset });
    return offset;
  }

  /** The first message of a subject from `seq` on; null: there is none. A stream that was lost has none. */
  async #next(subject: string, seq: number): Promise<Stored | null> {
    const answer = await this.#ask('MSG.GET', { seq: Math.max(1, seq), next_by_subj: subject });
    const code = isObject(answer['error']) ? answer['error']['err_code'] : null;
    if (code === errors.noMessage || code === errors.noStream) return null;
    const { message } = accepted(answer);
    if (!isObject(message)) throw new Error('JetStream answers without a message');
    const { data } = message;
    return {
      seq: Number(message['seq']),
      text: typeof data === 'string' ? Buffer.from(data, 'base64').toString() : '',
    };
  }

  /** Returns the sequence number. The stream gets its further subjects when the first message finds nobody listening. */
  async #store(subject: string, text: string): Promise<number> {
    const answer = await this.#client.ask(subject, text).catch(async (error: unknown) => {
      if (!(error instanceof DefiniteFailure)) throw error;
      await this.#addSubjects().catch((cause: unknown) => {
        throw new DefiniteFailure(`${error.message}; ${errorMessage(cause)}`);
      });
      return this.#client.ask(subject, text);
    });
    return Number(accepted(fieldsOf(answer))['seq']);
  }

  async #addSubjects(): Promise<void> {
    const { config } = accepted(await this.#ask('INFO', {}));
    if (!isObject(config)) throw new Error('JetStream answers without a configuration');
    const known = itemsOf(config['subjects']);
    const missing = subjects.filter((subject) => !known.includes(subject));
    if (missing.length > 0) accepted(await this.#ask('UPDATE', { ...config, subjects: [...known, ...missing] }));
  }

  async #ask(what: string, request: object): Promise<Fields> {
    return fieldsOf(await this.#client.ask(`$JS.API.STREAM.${what}.${stream}`, JSON.stringify(request)));
  }
}

function fieldsOf(text: string): Fields {
  const answer = jsonOrNull(text);
  if (isObject(answer)) return answer;
  throw new Error('JetStream answers with no JSON object');
}

/** @throws Error when JetStream refused */
function accepted(answer: Fields): Fields {
  const { error } = answer;
  if (isObject(error)) throw new Error(`JetStream answers: ${String(error['description'])}`);
  return answer;
}

import { setTimeout as sleep } from 'node:timers/promises';
import { DefiniteFailure } from '#definitions';
import { errorMessage, isObject, itemsOf, jsonOrNull } from '#foundation';
import type { NatsClient } from './nats-client.ts';

/** All workloads share one stream, so that faults and actions find their leader. */
const stream = 'set';
const errors = { noMessage: 10_037, noStream: 10_059, wrongLastSequence: 10_071, subjectBusy: 10_164 } as const;
/** The pauses before a message is sent again to a busy subject. */
const busyPausesMs = [1, 2, 4, 8, 16, 32, 64, 128, 256];

type Fields = Readonly<Record<string, unknown>>;
type Stored = Readonly<{ seq: number; text: string }>;

/** Single messages on further subjects of the stream. A server that has lost the lead may still answer reads. */
export class StreamSubjects {
  readonly #client: Pick<NatsClient, 'ask'>;
  readonly #subjects: readonly string[];

  /** `subjects`: the stream gets them when the first message finds nobody listening. */
  constructor(client: Pick<NatsClient, 'ask'>, subjects: readonly string[]) {
    this.#client = client;
    this.#subjects = subjects;
  }

  /** The first message of a subject from `seq` on; null: there is none. A stream that was lost has none. */
  next(subject: string, seq: number): Promise<Stored | null> {
    return this.#get({ seq: Math.max(1, seq), next_by_subj: subject });
  }

  last(subject: string): Promise<Stored | null> {
    return this.#get({ last_by_subj: subject });
  }

  /** Returns the sequence number. */
  async store(subject: string, text: string): Promise<number> {
    return Number(accepted(await this.#publish(subject, text))['seq']);
  }

  /**
   * False: a server has answered that the last message of the subject is not `seq`. 0 stands for no message.
   *
   * From version 2.11 on, a leader refuses a message while it replicates another one of that subject. That says nothing about `seq`,
   * and the other message may be a copy of this one. So the message is sent again: at most one copy can follow `seq`.
   */
  async storeAfter(subject: string, text: string, seq: number): Promise<boolean> {
    const headers = [`Nats-Expected-Last-Subject-Sequence: ${seq}`];
    let answer = await this.#publish(subject, text, headers);
    for (const pauseMs of busyPausesMs) {
      if (codeOf(answer) !== errors.subjectBusy) break;
      await sleep(pauseMs);
      answer = await this.#publish(subject, text, headers).catch((error: unknown) => {
        throw new Error(errorMessage(error)); // no failure is definite, because an earlier copy may be stored
      });
    }
    if (codeOf(answer) === errors.wrongLastSequence) return false;
    accepted(answer);
    return true;
  }

  async #get(request: object): Promise<Stored | null> {
    const answer = await this.#ask('MSG.GET', request);
    const code = codeOf(answer);
    if (code === errors.noMessage || code === errors.noStream) return null;
    const { message } = accepted(answer);
    if (!isObject(message)) throw new Error('JetStream answers without a message');
    const { data } = message;
    return {
      seq: Number(message['seq']),
      text: typeof data === 'string' ? Buffer.from(data, 'base64').toString() : '',
    };
  }

  async #publish(subject: string, text: string, headers: readonly string[] = []): Promise<Fields> {
    const answer = await this.#client.ask(subject, text, headers).catch(async (error: unknown) => {
      if (!(error instanceof DefiniteFailure)) throw error;
      await this.#addSubjects().catch((cause: unknown) => {
        throw new DefiniteFailure(`${error.message}; ${errorMessage(cause)}`);
      });
      return this.#client.ask(subject, text, headers);
    });
    return fieldsOf(answer);
  }

  async #addSubjects(): Promise<void> {
    const { config } = accepted(await this.#ask('INFO', {}));
    if (!isObject(config)) throw new Error('JetStream answers without a configuration');
    const known = itemsOf(config['subjects']);
    const missing = this.#subjects.filter((subject) => !known.includes(subject));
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

function codeOf({ error }: Fields): unknown {
  return isObject(error) ? error['err_code'] : null;
}

/** @throws Error when JetStream refused */
function accepted(answer: Fields): Fields {
  const { error } = answer;
  if (isObject(error)) throw new Error(`JetStream answers: ${String(error['description'])}`);
  return answer;
}

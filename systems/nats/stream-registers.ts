import { randomUUID } from 'node:crypto';
import { DefiniteFailure } from '#definitions';
import { itemsOf, jsonOrNull } from '#foundation';
import type { NatsClient } from './nats-client.ts';
import { StreamSubjects } from './stream-subjects.ts';

const attemptsMax = 6;

/**
 * The workload `register`. A register is the last message of a subject, as in the key-value store of NATS. Every operation publishes on the
 * condition that it has seen the last message. So a read is fresh, and a message that the servers forward twice is stored once.
 */
export class StreamRegisters {
  readonly #stream: StreamSubjects;

  constructor(client: Pick<NatsClient, 'ask'>) {
    this.#stream = new StreamSubjects(client, ['register.*']);
  }

  async perform(f: string, value: unknown, key: string): Promise<unknown> {
    const subject = `register.${key}`;
    const [from, to] = f === 'cas' ? itemsOf(value) : [null, value];
    for (let attempt = 0; attempt < attemptsMax; attempt++) {
      const { seq = 0, text = '' } = (await this.#stream.last(subject)) ?? {};
      const [current = null] = itemsOf(jsonOrNull(text));
      if (f === 'cas' && current !== from) throw new DefiniteFailure('another value');
      const next = f === 'read' ? current : to;
      if (await this.#replace(subject, JSON.stringify([next, randomUUID()]), seq)) return next;
    }
    throw new DefiniteFailure('other clients were faster');
  }

  /** One server may refuse a message while another stores it. The message that follows `seq` tells. */
  async #replace(subject: string, text: string, seq: number): Promise<boolean> {
    if (await this.#stream.storeAfter(subject, text, seq)) return true;
    const winner = await this.#stream.next(subject, seq + 1).catch(() => null);
    if (winner === null) throw new Error('the message was refused, but no other one was found');
    return winner.text === text;
  }
}

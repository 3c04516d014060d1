import { randomUUID } from 'node:crypto';
import { DefiniteFailure, type Login, TcpConnection } from '#definitions';
import { messageIn, newline, withoutHeaders } from './message.ts';

const clientPort = 4222;

type Deliveries = Map<string | number, Readonly<{ texts: string[]; count: number }>>;

/** A client of one NATS server, using the text protocol. It never switches to another server of the cluster. */
export class NatsClient {
  readonly #connection: TcpConnection<string>;
  /** The subject under which answers to this client arrive. */
  readonly #inbox = `_INBOX.${randomUUID()}`;
  /** For each subject that `receive` waits for, the messages so far and their expected number. */
  readonly #deliveries: Deliveries;
  #asked = 0;
  /** The name by which the other servers know this one. */
  serverName = '';

  private constructor(connection: TcpConnection<string>, deliveries: Deliveries) {
    this.#connection = connection;
    this.#deliveries = deliveries;
  }

  /** A password without a user is a token. @throws DefiniteFailure when there is no connection */
  static async connect(
    address: string,
    port: number = clientPort,
    { user, password }: Login = {},
  ): Promise<NatsClient> {
    let greeting = '';
    const deliveries: Deliveries = new Map();
    const connection: TcpConnection<string> = await TcpConnection.open(address, port, (received) => {
      const found = messageIn(received);
      if (found?.id === 'INFO') greeting = found.answer;
      if (found?.id === 'PING') connection.tell(`PONG${newline}`);
      const delivery = found === null ? undefined : deliveries.get(found.id);
      if (found === null || delivery === undefined) return found;
      // Only the last message ends the wait.
      return delivery.texts.push(withoutHeaders(found.answer)) < delivery.count ? { ...found, id: 'more' } : found;
    });
    const client = new NatsClient(connection, deliveries);
    const login = user === undefined ? { auth_token: password } : { user, pass: password };
    const options = JSON.stringify({ verbose: false, pedantic: false, headers: true, no_responders: true, ...login });
    await connection.ask('PONG', [`CONNECT ${options}`, `SUB ${client.#inbox}.* 1`, 'PING', ''].join(newline));
    client.serverName = /"server_name":"([^"]*)"/.exec(greeting)?.[1] ?? '';
    return client;
  }

  /** Sends a message that has no answer. */
  publish(subject: string, text: string): void {
    this.#connection.tell([`PUB ${subject} ${Buffer.byteLength(text)}`, text, ''].join(newline));
  }

  /** Sends a message and returns the text of its answer. @throws DefiniteFailure when `subject` has no subscriber */
  async ask(subject: string, text: string, headers: readonly string[] = []): Promise<string> {
    this.#asked += 1;
    const reply = `${this.#inbox}.${this.#asked}`;
    const head = headers.length === 0 ? '' : ['NATS/1.0', ...headers, '', ''].join(newline);
    const start = head === '' ? `PUB ${subject} ${reply}` : `HPUB ${subject} ${reply} ${head.length}`;
    const message = [`${start} ${Buffer.byteLength(head + text)}`, head + text, ''].join(newline);
    const answer = await this.#connection.ask(reply, message);
    if (answer.startsWith('NATS/1.0 503')) throw new DefiniteFailure(`no responders for ${subject}`);
    return answer;
  }

  /** Subscribes to the `inbox` of a consumer, and returns its first `count` messages. They keep the `subject` of their stream. */
  async receive(inbox: string, subject: string, count: number): Promise<readonly string[]> {
    if (count === 0) return [];
    this.#asked += 1;
    const subscription = `s${this.#asked}`;
    const texts: string[] = [];
    this.#deliveries.set(subject, { texts, count });
    try {
      // The server ends the subscription after `count` messages.
      const lines = [`SUB ${inbox} ${subscription}`, `UNSUB ${subscription} ${count}`, ''];
      await this.#connection.ask(subject, lines.join(newline));
      return texts;
    } finally {
      this.#deliveries.delete(subject);
    }
  }

  get isOpen(): boolean {
    return this.#connection.isOpen;
  }

  close(): void {
    this.#connection.close();
  }
}

import { type Answer, DefiniteFailure, TcpConnection } from '#definitions';
import { Refusal, type Reply, replyIn } from './reply.ts';

/** The server returns these errors before it executes the command. */
const refusedAtOnce = /^(READONLY|MASTERDOWN|LOADING|NOREPLICAS|MISCONF) /;
/** With these error codes, a server leaves the command to another one. */
const ofReplica = /^(READONLY|MOVED|ASK|REDIRECT) /;

/** Sends commands to one Redis server or sentinel, in the protocol RESP. */
export class RedisClient {
  readonly #connection: TcpConnection<Reply>;
  #asked = 0;

  private constructor(connection: TcpConnection<Reply>) {
    this.#connection = connection;
  }

  /** @throws DefiniteFailure when there is no connection */
  static async connect(host: string, port: number): Promise<RedisClient> {
    let answered = 0;
    const read = (received: Buffer): Answer<Reply> | null => {
      const found = replyIn(received, 0);
      if (found === null) return null;
      answered += 1; // the answers come in the order of the commands
      return { id: answered, answer: found.reply, bytes: found.end };
    };
    return new RedisClient(await TcpConnection.open(host, port, read));
  }

  /** False after the first lost connection. */
  get isOpen(): boolean {
    return this.#connection.isOpen;
  }

  /** @throws DefiniteFailure when the server refused the command before it did anything */
  async ask(...words: readonly (string | number)[]): Promise<Exclude<Reply, Refusal>> {
    this.#asked += 1;
    const parts = words.map((word) => `$${Buffer.byteLength(String(word))}\r\n${word}\r\n`);
    const reply = await this.#connection.ask(this.#asked, `*${words.length}\r\n${parts.join('')}`);
    if (!(reply instanceof Refusal)) return reply;
    const errorKind = ofReplica.test(reply.message) ? 'not-leader' : 'answer';
    throw Object.assign(refusedAtOnce.test(reply.message) ? new DefiniteFailure(reply.message) : reply, { errorKind });
  }

  close(): void {
    this.#connection.close();
  }
}

import { setTimeout as sleep } from 'node:timers/promises';
import { DefiniteFailure, NotConnected, TcpConnection } from '#definitions';
import { encodedMessage, Fields, type Message, parameters, readMessage, text, word } from './message.ts';

/** `address`: as `host:port`. */
export type Member = Readonly<{ id: bigint; address: string; isVoter: boolean }>;

const protocolVersion = 1;
const requests = { leader: 0, open: 3, execute: 8, query: 9, members: 16, transfer: 17 } as const;
const failureResponse = 0;
/** The format of the list of members that has their roles. */
const withRoles = 1;
const voterRole = 0n;
/** The id of the only database of a connection. */
const databaseId = 0;
/** The errors after which a statement has had no effect: SQLITE_BUSY and SQLITE_IOERR_NOT_LEADER. */
const errors = { busy: 5n, notLeader: 10_250n } as const;
const busyAttemptsMax = 20;
const busyAgainAfterMs = 10;

/** The few requests that a test needs, in dqlite's binary protocol. It has one request at a time. */
export class DqliteClient {
  readonly #connection: TcpConnection<Message>;
  /** The node at the other end, as `host:port`. */
  readonly address: string;
  #isClosed = false;

  private constructor(connection: TcpConnection<Message>, address: string) {
    this.#connection = connection;
    this.address = address;
  }

  /** @throws NotConnected if there is no connection to `address`, which is `host:port` */
  static async connect(address: string): Promise<DqliteClient> {
    const [host = '', port] = address.split(':');
    const connection = await TcpConnection.open(host, Number(port), readMessage);
    connection.tell(word(protocolVersion));
    return new DqliteClient(connection, address);
  }

  /** Asks the node at `address` for the leader, and opens a database there. @throws NotConnected if any of that fails */
  static async atLeader(address: string, database: string): Promise<DqliteClient> {
    let client = await DqliteClient.connect(address);
    try {
      const leader = await client.leader();
      if (leader === null) throw new Error('the node knows no leader');
      if (leader !== address) {
        client.close();
        client = await DqliteClient.connect(leader);
      }
      await client.#ask(requests.open, [text(database), word(0), text('')]);
      return client;
    } catch (error) {
      client.close();
      throw new NotConnected('no connection to a leader', { cause: error });
    }
  }

  /** False after the connection has ended, which it also does when a request is refused. */
  get isOpen(): boolean {
    return !this.#isClosed && this.#connection.isOpen;
  }

  /** The address of the leader; null: the node knows none. */
  async leader(): Promise<string | null> {
    const fields = await this.#ask(requests.leader, [word(0)]);
    fields.word(); // its id
    return fields.text() || null;
  }

  async members(): Promise<readonly Member[]> {
    const fields = await this.#ask(requests.members, [word(withRoles)]);
    return Array.from({ length: Number(fields.word()) }, () => ({
      id: fields.word(),
      address: fields.text(),
      isVoter: fields.word() === voterRole,
    }));
  }

  async transferLeadership({ id }: Member): Promise<void> {
    await this.#ask(requests.transfer, [word(id)]);
  }

  /** Returns the number of rows that the statement has changed. */
  async execute(statement: string, ...values: readonly string[]): Promise<number> {
    const fields = await this.#ask(requests.execute, [word(databaseId), text(statement), ...parameters(values)]);
    fields.word(); // the id of the last inserted row
    return Number(fields.word());
  }

  /** The one text that the statement selects; null: it selects no row. */
  async select(statement: string, ...values: readonly string[]): Promise<string | null> {
    return (await this.#ask(requests.query, [word(databaseId), text(statement), ...parameters(values)])).onlyText();
  }

  close(): void {
    this.#isClosed = true;
    this.#connection.close();
  }

  /** A database is busy while it replicates the write of another client, so such a request is sent again. */
  async #ask(request: number, given: readonly Buffer[]): Promise<Fields> {
    for (let attempt = 1; ; attempt++) {
      const { type, body } = await this.#connection.ask(0, encodedMessage(request, given));
      const fields = new Fields(body);
      if (type !== failureResponse) return fields;
      const [code, problem] = [fields.word(), fields.text()];
      if (code !== errors.busy) {
        // A node that loses the leadership also closes the database of each connection.
        this.close();
        throw code === errors.notLeader
          ? Object.assign(new DefiniteFailure(problem), { errorKind: 'not-leader' })
          : new Error(`${problem} (${code})`);
      }
      if (attempt === busyAttemptsMax) throw new DefiniteFailure(problem);
      await sleep(attempt * busyAgainAfterMs);
    }
  }
}

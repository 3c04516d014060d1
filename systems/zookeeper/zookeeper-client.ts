import { type Answer, DefiniteFailure, TcpConnection } from '#definitions';
import type { ReconfigRequest } from '#quorums';

/** A node of the tree: its data, and the number of changes so far. */
export type FoundNode = Readonly<{ data: Buffer; version: number }>;

/** One write. Without `version`, it takes any version of the node. */
export type Change = Readonly<
  | { kind: 'create'; path: string; data: string; isEphemeral?: boolean; isSequential?: boolean }
  | { kind: 'setData'; path: string; data: string; version?: number | undefined }
  | { kind: 'delete'; path: string }
>;

/** `ticket`: of the session to resume (default: a new one begins). */
type SessionOptions = Readonly<{ timeoutMs?: number; ticket?: string }>;

const clientPort = 2181;
/** The session expires after this time. It is long enough that idle clients need no heartbeats. */
const sessionTimeoutMs = 600_000;
const operations = {
  create: 1,
  delete: 2,
  getData: 4,
  setData: 5,
  getChildren: 8,
  sync: 9,
  multi: 14,
  reconfig: 16,
  closeSession: -11,
} as const;
const errors = { noNode: -101, badVersion: -103, nodeExists: -110 } as const;
/** The errors with which a server refuses a change because of the state of its node. */
const refusals: readonly number[] = Object.values(errors);
const anyVersion = -1;
/** In the header of a part of `multi`: an error or the end instead of an operation, and no error code. */
const none = -1;
const partHeaderBytes = 9;
const flags = { ephemeral: 1, sequential: 2 } as const;
/** An id of 8 bytes, and a password of 16 with its length. */
const noTicket = Buffer.concat([Buffer.alloc(8), bytes(Buffer.alloc(16))]).toString('hex');
/** An ACL that gives everyone all permissions on a new node. */
const openToAll = Buffer.concat([int(1), int(31), text('world'), text('anyone')]);

/** The few requests that a test needs, in ZooKeeper's binary protocol. */
export class ZooKeeperClient {
  readonly #connection: TcpConnection<Buffer>;
  /** The id and the password of the session. */
  readonly ticket: string;
  /** The number of the leader, as of the last answer. */
  epoch = 0;
  #requests = 0;

  private constructor(connection: TcpConnection<Buffer>, ticket: string) {
    this.#connection = connection;
    this.ticket = ticket;
  }

  /** @throws DefiniteFailure if there is no connection, or the session to resume has ended */
  static async connect(
    address: string,
    port: number = clientPort,
    { timeoutMs = sessionTimeoutMs, ticket = noTicket }: SessionOptions = {},
  ): Promise<ZooKeeperClient> {
    let isGreeted = false;
    const connection = await TcpConnection.open<Buffer>(address, port, (received): Answer<Buffer> | null => {
      const packet = packetIn(received);
      if (packet === null) return null;
      // The first answer is a greeting without an id.
      const id = isGreeted ? packet.readInt32BE(0) : 'greeting';
      isGreeted = true;
      return { id, answer: packet, bytes: 4 + packet.length };
    });
    const newestSeen = Buffer.alloc(8);
    const greeting = [int(0), newestSeen, int(timeoutMs), Buffer.from(ticket, 'hex'), Buffer.alloc(1)];
    const answer = await connection.ask('greeting', bytes(Buffer.concat(greeting)));
    const grantedMs = answer.readInt32BE(4);
    // Only a lease needs exactly its time.
    if (timeoutMs === sessionTimeoutMs || grantedMs === timeoutMs)
      return new ZooKeeperClient(connection, answer.toString('hex', 8, 8 + noTicket.length / 2));
    connection.close();
    throw new DefiniteFailure(grantedMs <= 0 ? 'the session has ended' : `the session would last ${grantedMs} ms`);
  }

  /** Null: there is no such node. */
  async get(path: string): Promise<FoundNode | null> {
    const answer = await this.#ask(operations.getData, [text(path), Buffer.alloc(1)], [errors.noNode]);
    if (answer === null) return null;
    const length = answer.readInt32BE(0);
    // Two transaction ids and two timestamps precede the data version.
    return { data: answer.subarray(4, 4 + length), version: answer.readInt32BE(4 + length + 4 * 8) };
  }

  /** False: there is no such node, or it has another version. */
  async set(path: string, data: string, version?: number): Promise<boolean> {
    const request = fieldsOf({ kind: 'setData', path, data, version });
    return (await this.#ask(operations.setData, request, [errors.noNode, errors.badVersion])) !== null;
  }

  /** False: it exists. */
  async create(path: string, data: string): Promise<boolean> {
    const request = fieldsOf({ kind: 'create', path, data });
    return (await this.#ask(operations.create, request, [errors.nodeExists])) !== null;
  }

  /** False: its parent does not exist. */
  async createChild(path: string): Promise<boolean> {
    return (await this.#ask(operations.create, fieldsOf({ kind: 'create', path, data: '' }), [errors.noNode])) !== null;
  }

  /** Creates a node whose path is `prefix` and the next number of its parent. Null: there is no such parent. */
  async createNext(prefix: string): Promise<string | null> {
    const request = fieldsOf({ kind: 'create', path: prefix, data: '', isSequential: true });
    return (await this.#ask(operations.create, request, [errors.noNode]))?.toString('utf8', 4) ?? null;
  }

  /** Their names; none if there is no such node. */
  async children(path: string): Promise<readonly string[]> {
    const answer = await this.#ask(operations.getChildren, [text(path), Buffer.alloc(1)], [errors.noNode]);
    const names: string[] = [];
    for (let rest = answer?.subarray(4); rest !== undefined && rest.length > 0; ) {
      const name = packetIn(rest);
      if (name === null) throw new Error('the list of children is incomplete');
      names.push(name.toString());
      rest = rest.subarray(4 + name.length);
    }
    return names;
  }

  /** Makes all changes or none. False: the first one was refused, as in `set` and `create`. */
  async multi(changes: readonly Change[]): Promise<boolean> {
    const parts = changes.flatMap((change) => [partHeader(operations[change.kind]), ...fieldsOf(change)]);
    const answer = await this.#ask(operations.multi, [...parts, partHeader(none)], []);
    if (answer?.readInt32BE(0) !== none) return true;
    // After a failure, each part is a header and an error code.
    const codes = changes.map((_, at) => answer.readInt32BE(at * (partHeaderBytes + 4) + partHeaderBytes));
    if (refusals.includes(codes[0] ?? 0)) return false;
    throw new Error(`ZooKeeper returned the errors ${codes.join(', ')}`);
  }

  /** Waits until this client's server has caught up with the leader. */
  async sync(path: string): Promise<void> {
    await this.#ask(operations.sync, [text(path)], []);
  }

  /** Like `sync`, but with a write. That needs a quorum, so a leader that was replaced cannot confirm it. */
  async catchUp(): Promise<void> {
    if (!(await this.set('/', ''))) throw new Error('the root does not exist');
  }

  /** Changes the servers, if their setting still has this version. */
  async reconfig({ add, remove, members }: ReconfigRequest, version: bigint): Promise<void> {
    const lists = [add, remove, members].map((list) => (list === '' ? int(none) : text(list)));
    const condition = Buffer.alloc(8);
    condition.writeBigInt64BE(version);
    await this.#ask(operations.reconfig, [...lists, condition], []);
  }

  /** Deletes the session and its ephemeral nodes. */
  async endSession(): Promise<void> {
    await this.#ask(operations.closeSession, [], []);
  }

  /** The session lives on until it expires. */
  close(): void {
    this.#connection.close();
  }

  /**
   * Numbers the next requests apart from those of other operations. A server tells requests apart only by session and number, so it could
   * answer with the result of another connection of the session.
   */
  numberRequestsFor(operation: number): void {
    this.#requests = (operation % 2 ** 26) * 16;
  }

  /** The body of the answer; null: one of the `expected` errors, after which nothing has changed. */
  async #ask(operation: number, request: readonly Buffer[], expected: readonly number[]): Promise<Buffer | null> {
    const id = ++this.#requests;
    const answer = await this.#connection.ask(id, bytes(Buffer.concat([int(id), int(operation), ...request])));
    this.epoch = answer.readInt32BE(4);
    const error = answer.readInt32BE(12);
    if (error === 0) return answer.subarray(16);
    if (expected.includes(error)) return null;
    throw new Error(`ZooKeeper returned error ${error}`);
  }
}

/** The server's status report, as lines of text. */
export async function askServer(address: string, port: number = clientPort): Promise<string> {
  const connection = await TcpConnection.open(address, port, (received) => {
    const answer = received.toString();
    return /^Node count|not currently serving/m.test(answer) ? { id: 'srvr', answer, bytes: received.length } : null;
  });
  try {
    return await connection.ask('srvr', 'srvr');
  } finally {
    connection.close();
  }
}

function fieldsOf(change: Change): readonly Buffer[] {
  if (change.kind === 'delete') return [text(change.path), int(anyVersion)];
  const first = [text(change.path), text(change.data)];
  if (change.kind === 'setData') return [...first, int(change.version ?? anyVersion)];
  const mode =
    (change.isEphemeral === true ? flags.ephemeral : 0) + (change.isSequential === true ? flags.sequential : 0);
  return [...first, openToAll, int(mode)];
}

function partHeader(operation: number): Buffer {
  const isEnd = operation === none;
  return Buffer.concat([int(operation), Buffer.of(isEnd ? 1 : 0), int(none)]);
}

/** A packet without its length; null: it is not complete yet. */
function packetIn(received: Buffer): Buffer | null {
  if (received.length < 4) return null;
  const end = 4 + received.readInt32BE(0);
  return received.length < end ? null : received.subarray(4, end);
}

function int(value: number): Buffer {
  const buffer = Buffer.alloc(4);
  buffer.writeInt32BE(value);
  return buffer;
}

function bytes(value: Buffer): Buffer {
  return Buffer.concat([int(value.length), value]);
}

function text(value: string): Buffer {
  return bytes(Buffer.from(value));
}

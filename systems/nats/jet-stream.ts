import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NatsClient } from './nats-client.ts';

const name = 'set';
/** The subject of messages that are only stored to be deleted. */
const scratch = 'scratch';
const consumersMax = 40;
/** After a restart of all nodes, the cluster may need a moment to find its streams. */
const searchMs = 3_000;
const searchAgainAfterMs = 250;
/** How long the stream remembers the id of a message: longer than any run. */
const idsKeptNs = 30 * 86_400e9;
const errors = { noStream: 10_059, notForAccount: 10_039 } as const;

type ApiError = Readonly<{ err_code: number; description: string }>;
type Peer = Readonly<{ offline?: boolean }>;
type Answer = Readonly<{
  error?: ApiError;
  cluster?: Readonly<{ leader?: string; replicas?: readonly Peer[] }>;
  num_pending?: number;
  purged?: number;
  seq?: number;
  success?: boolean;
}>;

/** The single stream of a test. Its messages use the stream's name as their subject. */
export class JetStream {
  readonly #client: NatsClient;

  constructor(client: NatsClient) {
    this.#client = client;
  }

  async create(replicas: number, hasIds: boolean): Promise<void> {
    accepted(
      await this.#ask('STREAM.CREATE', {
        name,
        subjects: [name, scratch],
        storage: 'file',
        retention: 'limits',
        num_replicas: replicas,
        ...(hasIds && { duplicate_window: idsKeptNs }),
      }),
    );
  }

  /**
   * Whether the stream has a leader and all its nodes. Without a stream: whether the cluster has a leader, since only the
   * leader responds. A single server may name no leader. @throws Error if the account of the client has no JetStream
   */
  async isReady(): Promise<boolean> {
    const { error, cluster } = await this.#ask('STREAM.INFO');
    if (error?.err_code === errors.notForAccount) throw new Error(error.description);
    if (error !== undefined) return error.err_code === errors.noStream;
    if (cluster === undefined) return true;
    return cluster.leader !== undefined && (cluster.replicas ?? []).every(({ offline }) => offline !== true);
  }

  /** The name of the node that orders the messages. */
  async leader(): Promise<string | null> {
    return (await this.#ask('STREAM.INFO')).cluster?.leader ?? null;
  }

  /** Whether the leader of the stream has stepped down. */
  async stepDown(): Promise<boolean> {
    return accepted(await this.#ask('STREAM.LEADER.STEPDOWN')).success === true;
  }

  /** Resolves when the stream has stored the message. */
  async publish(text: string, hasId: boolean): Promise<void> {
    await this.#store(name, text, hasId ? [`Nats-Msg-Id: ${text}`] : []);
  }

  /** The messages. NATS promises to store one only once if it has an id, so without ids its copies are left out. */
  async elements(hasIds: boolean): Promise<readonly string[]> {
    const texts = await this.texts();
    return hasIds ? texts : [...new Set(texts)];
  }

  /** Stores a message that `texts` leaves out, and deletes it. That leaves a gap in the stream. */
  async leaveGap(): Promise<void> {
    const { seq } = await this.#store(scratch, '');
    accepted(await this.#ask('STREAM.MSG.DELETE', { seq, no_erase: true }));
  }

  /** Stores a message that `texts` leaves out, and purges all of its kind. False: nothing was removed. */
  async purge(): Promise<boolean> {
    await this.#store(scratch, '');
    const { purged = 0 } = accepted(await this.#ask('STREAM.PURGE', { filter: scratch }));
    return purged > 0;
  }

  /** All messages, from the node that leads the stream. A stream that was lost has none. */
  async texts(): Promise<readonly string[]> {
    const info = await this.#search();
    if (info.error?.err_code === errors.noStream) return [];
    const { cluster } = accepted(info);
    const leader = cluster?.leader;
    if (cluster !== undefined && leader === undefined) throw new Error('the stream has no leader');
    // A consumer gets all messages at once. The cluster puts it on a random node of the stream, and removes it when it is unused.
    for (let attempt = 0; attempt < consumersMax; attempt++) {
      const id = randomUUID();
      const inbox = `_DELIVER.${id}`;
      const config = {
        name: id, // a hunt would take each name that the server invents for a new kind of log line
        deliver_subject: inbox,
        filter_subject: name,
        deliver_policy: 'all',
        ack_policy: 'none',
        mem_storage: true,
      };
      const consumer = accepted(await this.#ask('CONSUMER.CREATE', { stream_name: name, config }));
      if (consumer.num_pending === undefined) throw new Error('JetStream does not say how many messages it has');
      if (consumer.cluster === undefined || consumer.cluster.leader === leader)
        return this.#client.receive(inbox, name, consumer.num_pending);
    }
    throw new Error(`none of ${consumersMax} consumers is on ${leader}, which leads the stream`);
  }

  async #store(subject: string, text: string, headers: readonly string[] = []): Promise<Answer> {
    return accepted(JSON.parse(await this.#client.ask(subject, text, headers)) as Answer);
  }

  async #search(): Promise<Answer> {
    const untilMs = performance.now() + searchMs;
    for (;;) {
      const info = await this.#ask('STREAM.INFO');
      if (info.error?.err_code !== errors.noStream || performance.now() > untilMs) return info;
      await sleep(searchAgainAfterMs);
    }
  }

  async #ask(what: string, request: object = {}): Promise<Answer> {
    return JSON.parse(await this.#client.ask(`$JS.API.${what}.${name}`, JSON.stringify(request))) as Answer;
  }
}

/** @throws Error when JetStream refused */
function accepted(answer: Answer): Answer {
  if (answer.error === undefined) return answer;
  throw new Error(`JetStream answers: ${answer.error.description}`);
}

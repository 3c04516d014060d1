import { setTimeout as sleep } from 'node:timers/promises';
import type { ChannelModel, ConfirmChannel } from 'amqplib';
import { DefiniteFailure, loadDriver, type NodeWithLogin, type Session } from '#definitions';
import { errorMessage } from '#foundation';
import { queueName } from './management.ts';

const { connect } = await loadDriver<typeof import('amqplib')>('amqplib');

const usualPort = 5672;
const connectTimeoutMs = 2_000;
/** Less than the timeout of an operation, so that a drain that takes too long has certainly taken nothing. */
const drainTimeoutMs = 4_000;
/** Messages held by a failed client are requeued within this time. */
const quietMs = 1_000;
/** A quorum queue gives one consumer at most 2000 messages that it has not acknowledged. */
const messagesPerConsumer = 1_500;

type Client = Readonly<{ connection: ChannelModel; channel: ConfirmChannel }>;

/** Creates a durable queue of this type. */
export async function createQueue(at: NodeWithLogin, type: string): Promise<void> {
  await withChannel(at, (channel) =>
    channel.assertQueue(queueName, { durable: true, arguments: { 'x-queue-type': type } }),
  );
}

/** Runs `use` with a new connection. */
export async function withChannel<T>(at: NodeWithLogin, use: (channel: ConfirmChannel) => Promise<T>): Promise<T> {
  const client = await openClient(at);
  return use(client.channel).finally(() => close(client));
}

/**
 * A client of the queue. It acknowledges a message only after receiving it. The server redelivers all others, so no message
 * is lost because a client breaks.
 */
export async function queueSession(at: NodeWithLogin): Promise<Session> {
  const client = await openClient(at);
  const { channel } = client;
  let isClosed = false;
  return {
    close: () => {
      isClosed = true;
      close(client);
    },
    perform: async (f, value) => {
      if (f === 'enqueue') return enqueue(channel, value);
      if (f === 'drain') return drain(at);
      const message = await channel.get(queueName);
      if (message === false) throw new DefiniteFailure('empty');
      if (isClosed) throw new Error('the message came too late'); // the operation has already ended
      channel.ack(message);
      return elementOf(message);
    },
  };
}

/** Resolves when the queue has confirmed the element. A rejected element may still be delivered. */
async function enqueue(channel: ConfirmChannel, element: unknown): Promise<unknown> {
  const confirmed = Promise.withResolvers<unknown>();
  channel.removeAllListeners('return');
  channel.on('return', () => confirmed.reject(new DefiniteFailure('there is no such queue')));
  const options = { persistent: true, mandatory: true };
  channel.sendToQueue(queueName, Buffer.from(JSON.stringify(element)), options, (refusal: unknown) => {
    if (refusal === null || refusal === undefined) confirmed.resolve(element);
    else confirmed.reject(refusal instanceof Error ? refusal : new Error('refused'));
  });
  return confirmed.promise;
}

/** All elements of the queue. They are acknowledged together at the end, so a drain that fails leaves the queue as it was. */
async function drain(at: NodeWithLogin): Promise<readonly unknown[]> {
  const untilMs = performance.now() + drainTimeoutMs;
  let client: Client | null = null;
  try {
    client = await openClient(at);
    const { channel } = client;
    const elements: unknown[] = [];
    let isCancelled = false;
    const { messageCount } = await channel.checkQueue(queueName);
    for (let covered = 0; covered <= messageCount; covered += messagesPerConsumer) {
      await channel.consume(queueName, (message) => {
        if (message === null) isCancelled = true;
        else elements.push(elementOf(message));
      });
    }
    let seen = -1;
    while (seen < elements.length || (await channel.checkQueue(queueName)).messageCount > 0) {
      seen = elements.length;
      await sleep(quietMs);
      if (isCancelled || performance.now() > untilMs) throw new Error('the queue did not become empty');
    }
    channel.ackAll();
    return elements;
  } catch (error) {
    throw new DefiniteFailure(`not drained: ${errorMessage(error)}`);
  } finally {
    if (client !== null) close(client);
  }
}

function elementOf({ content }: Readonly<{ content: Buffer }>): unknown {
  return JSON.parse(content.toString());
}

async function openClient({ address: hostname, port, login = {} }: NodeWithLogin): Promise<Client> {
  const { user: username = 'guest', password = 'guest', database: vhost = '/' } = login;
  const connection = await connect(
    { hostname, port: port ?? usualPort, username, password, vhost },
    { timeout: connectTimeoutMs, noDelay: true },
  );
  connection.on('error', () => undefined); // pending operations report the error
  const channel = await connection.createConfirmChannel();
  channel.on('error', () => undefined);
  return { connection, channel };
}

/** Does not wait: the server may be cut off. The channel goes first, so that the server reads its acknowledgements. */
function close({ connection, channel }: Client): void {
  Promise.resolve()
    .then(() => channel.close())
    .catch(() => undefined)
    .then(() => connection.close())
    .catch(() => undefined);
}

import { randomUUID } from 'node:crypto';
import {
  type BundledClient,
  HttpConnection,
  type Login,
  type Reported,
  type Server,
  type ServerSettings,
  type Session,
  within,
} from '#definitions';
import { JetStream } from './jet-stream.ts';
import { leads, setSession } from './nats.ts';
import { NatsClient } from './nats-client.ts';

/** JetStream refuses more copies of a stream. */
const replicasMax = 5;
const usualSyncSeconds = 120;
const usualMonitorPort = 8222;
const deliveryMs = 2_000;
const publishAgainAfterMs = 100;

/** NATS with JetStream in a Compose file. */
export const anyNats: BundledClient = {
  usualPort: 4222,
  dataFolders: (settings) => [...settings.values('store-?dir', 'sd'), '/tmp/nats'],
  logins,
  promises: (settings) => ({
    ...(settings.servers.length <= replicasMax && { needs: 'majority' }),
    // A stream may stall on purpose, although it has a quorum.
    recovers: settings.servers.length === 1,
    // A longer interval gives up the default.
    ...(settings.values('sync(?:-interval)?').some((value) => value === 'always' || secondsIn(value) > usualSyncSeconds)
      ? { faults: ['power'] }
      : {
          without: ['power'],
          untested: ['power failures, because NATS may lose messages without "sync_interval: always"'],
        }),
  }),
  askSettings,
  ready: (at) => withClient(at, (client) => new JetStream(client).isReady()),
  areJoined,
  prepare: (at) =>
    withClient(at, (client) => new JetStream(client).create(Math.min(at.all.length, replicasMax), false)),
  leader: leads,
  workloads: { set: (at) => setSession(at, {}) },
};

/** NATS without JetStream. It stores nothing, so the clients only send messages from one node to the next. */
export const anyCoreNats: BundledClient = {
  usualPort: 4222,
  dataFolders: () => [],
  logins,
  promises: ({ servers }) => ({
    // A server takes minutes to notice a dead route.
    recovers: servers.length === 1,
    without: ['power', 'crash', 'stall:sync'],
    untested: ['lost messages, because NATS without JetStream stores none'],
  }),
  ready: (at) => withClient(at, async () => true),
  areJoined,
  tryWork: async (at) => {
    if (!(await areJoined([at]))) throw new Error('a message was not delivered');
  },
  workloads: { echo: echoSession },
};

/** Only the port for monitoring tells them to a usual client. Without one, the Compose file has to. */
async function askSettings({ address: host, port: own, ports = [] }: Server): Promise<Reported> {
  for (const port of new Set([...ports.filter((other) => other !== own), usualMonitorPort])) {
    const connection = new HttpConnection(null);
    const request = { host, port, method: 'GET', target: '/jsz', headers: {}, body: '' };
    const config = await connection
      .send(request, { isSent: false, from: null, status: null }, deliveryMs)
      .then(({ body }) => (JSON.parse(body) as { config?: Readonly<Record<string, unknown>> }).config)
      .catch(() => undefined)
      .finally(() => connection.close());
    const { sync_always: isAlways, sync_interval: intervalNs } = config ?? {};
    if (typeof intervalNs === 'number') return { sync_interval: isAlways === true ? 'always' : `${intervalNs / 1e9}s` };
  }
  return {};
}

/** Of a duration such as `1h30m`. */
function secondsIn(duration: string): number {
  const parts = Array.from(duration.matchAll(/([\d.]+)([hms])(?!s)/g));
  return parts.reduce((sum, [, count, unit = '']) => sum + Number(count) * 60 ** 'smh'.indexOf(unit), 0);
}

/** A file may have several users, among them those of routes and of the system account. */
function logins(settings: ServerSettings): readonly Login[] {
  const passwords = settings.values('(?:nats-)?pass(?:word)?');
  return [
    {},
    ...settings.values('(?:nats-)?user(?:name)?').flatMap((user) => passwords.map((password) => ({ user, password }))),
    ...settings.values('(?:nats-)?token', 'auth').map((password) => ({ password })),
  ];
}

async function areJoined(all: readonly Server[]): Promise<boolean> {
  const reachesNext = async (at: Server): Promise<boolean> => {
    const session = await echoSession(at);
    return session
      .perform('echo', 'joined')
      .then(Boolean, () => false)
      .finally(() => session.close?.());
  };
  return (await Promise.all(all.map(reachesNext))).every(Boolean);
}

/** The servers drop a message until they have heard of its subscriber, so it is published again and again. */
async function echoSession(at: Server): Promise<Session> {
  const next = await at.peer(at.all[(at.all.indexOf(at.name) + 1) % at.all.length] ?? at.name);
  const sender = await connect(at);
  const receiver = await connect(next).catch((error: unknown) => {
    sender.close();
    throw error;
  });
  return {
    close: () => {
      sender.close();
      receiver.close();
    },
    perform: async (_echo, text: string) => {
      const subject = `echo.${randomUUID()}`;
      const timer = setInterval(() => sender.publish(subject, text), publishAgainAfterMs);
      const [received] = await within(receiver.receive(subject, subject, 1), deliveryMs).finally(() =>
        clearInterval(timer),
      );
      return received;
    },
  };
}

function connect({ address, port, login }: Server): Promise<NatsClient> {
  return NatsClient.connect(address, port, login);
}

async function withClient<T>(at: Server, use: (client: NatsClient) => Promise<T>): Promise<T> {
  const client = await connect(at);
  return use(client).finally(() => client.close());
}

import { setTimeout as sleep } from 'node:timers/promises';
import {
  advertisedAddress,
  defineSystem,
  listeningPort,
  type NodeWithLogin,
  requireProgram,
  type Session,
  type Settings,
  type SystemDefinition,
  writeLines,
} from '#definitions';
import { scriptQuoted } from '#foundation';
import type { ClusterNode, LocalNode } from '#interfaces';
import { JetStream } from './jet-stream.ts';
import { NatsClient } from './nats-client.ts';
import { StreamLogs } from './stream-logs.ts';
import { StreamRegisters } from './stream-registers.ts';

const directory = '/data';
const server = ['nats-server', '-c', '/etc/nats.conf'];
const addsPerDelete = 4;
const createAttemptsMax = 40;
const createAgainAfterMs = 500;

/** The connections of `leader` without an open question, by address. */
const idleClients = new Map<string, NatsClient>();

/** NATS with JetStream, which keeps messages on every node. https://docs.nats.io/nats-concepts/jetstream */
export const nats: SystemDefinition = defineSystem({
  packages: ['nats-server'],
  versions: { debian: ['nats-server'] },
  nodes: 3,
  // `always`, from version 2.10 on: a server syncs each message before it acknowledges it.
  // `deletes=yes`: clients also store other messages and delete them. `ids=yes`: the messages of `set` have a `Nats-Msg-Id`.
  settings: { sync: 'default', deletes: 'no', ids: 'no' },
  choices: { sync: ['default', 'always'], deletes: ['yes', 'no'], ids: ['yes', 'no'] },
  // Neither `power` nor `error`: it acknowledges a message before it has synced it, and 2.9 loses its stream after failed writes.
  hunt: { settings: { deletes: ['yes', 'no'], ids: ['yes', 'no'] } },
  files: ({ name, all }, settings) => ({
    '/etc/nats.conf': [
      `server_name: ${name}`,
      jetStreamLine(directory, settings),
      `cluster { name: c, listen: 0.0.0.0:6222, routes: [${all.map((node) => `nats://${node}:6222`).join(', ')}] }`,
      '',
    ].join('\n'),
  }),
  command: ({ hasShell }) => (hasShell === false ? server : `exec ${server.join(' ')}`),
  process: natsProcess,
  ports: { route: 6222 },
  data: [directory],
  ready: (at) => withStream(at, (stream) => stream.isReady()),
  prepare: (at, { ids }) =>
    withStream(at, async (stream) => {
      // The cluster refuses this until it has elected a leader.
      for (let attempt = 1; ; attempt++) {
        try {
          return await stream.create(at.all.length, ids === 'yes');
        } catch (error) {
          if (attempt === createAttemptsMax) throw error;
          await sleep(createAgainAfterMs);
        }
      }
    }),
  leader: leads,
  actions: {
    purge: (at, _settings, { signal }) => withStream(at, (stream) => stream.purge(), signal),
    'transfer-leadership': {
      at: 'leader',
      perform: (at, _settings, { signal }) => withStream(at, (stream) => stream.stepDown(), signal),
    },
  },
  needs: 'majority',
  // Without the header `Nats-Msg-Id`, a message that also reaches a former leader may be stored twice.
  delivery: 'at-least-once',
  // The first fault starts immediately, and needs messages that it can lose.
  load: { concurrency: '4n', rate: '2000' },
  workloads: {
    set: setSession,
    log: async (at, { deletes }) => {
      const client = await NatsClient.connect(at.address, at.port);
      const logs = new StreamLogs(client);
      return {
        close: () => client.close(),
        perform: async (f, value, key = '') => {
          if (deletes === 'yes' && f === 'send' && Number(value) % addsPerDelete === 0)
            await new JetStream(client).leaveGap();
          return logs.perform(f, value, key);
        },
      };
    },
    register: async (at) => {
      const client = await NatsClient.connect(at.address, at.port);
      const registers = new StreamRegisters(client);
      return { close: () => client.close(), perform: (f, value, key = '') => registers.perform(f, value, key) };
    },
  },
});

export async function setSession(at: NodeWithLogin, { deletes, ids }: Settings): Promise<Session> {
  const client = await NatsClient.connect(at.address, at.port, at.login);
  const stream = new JetStream(client);
  const hasIds = ids === 'yes';
  return {
    close: () => client.close(),
    perform: async (f, value) => {
      if (f === 'read') return (await stream.elements(hasIds)).map(Number);
      if (deletes === 'yes' && Number(value) % addsPerDelete === 0) await stream.leaveGap();
      await stream.publish(String(value), hasIds);
      return value;
    },
  };
}

/** A new connection costs more than the question, so a run that shares connections keeps one that has answered. */
export async function leads({ address, port, login, sharesConnections = false }: NodeWithLogin): Promise<boolean> {
  const place = `${address}:${port}`;
  const kept = idleClients.get(place);
  idleClients.delete(place);
  const client = kept?.isOpen === true ? kept : await NatsClient.connect(address, port, login);
  try {
    const leader = await new JetStream(client).leader();
    if (sharesConnections && !idleClients.has(place)) idleClients.set(place, client);
    else client.close();
    return leader === client.serverName;
  } catch (error) {
    client.close();
    throw error;
  }
}

async function withStream<T>(
  { address, port }: ClusterNode,
  use: (stream: JetStream) => Promise<T>,
  signal?: AbortSignal,
): Promise<T> {
  const client = await NatsClient.connect(address, port);
  try {
    signal?.throwIfAborted();
    signal?.addEventListener('abort', () => client.close(), { once: true });
    return await use(new JetStream(client));
  } finally {
    client.close();
  }
}

/** The shell command that runs a server as a local process. */
function natsProcess(at: LocalNode, settings: Settings): string {
  const routes = at.all.map((node) => `nats://${advertisedAddress(at, 'route', node)}`);
  const addresses = `listen: "${at.address}:${listeningPort(at, 'route')}", advertise: "${advertisedAddress(at, 'route')}"`;
  return [
    'PATH=$PATH:/usr/sbin', // where Debian has it, and ordinary users do not look
    requireProgram('nats-server', 'the Debian package nats-server'),
    `cd ${scriptQuoted(at.data)} || exit`,
    writeLines('nats.conf', [
      `server_name: ${at.name}`,
      `listen: "${at.address}:${at.port}"`,
      jetStreamLine('"."', settings),
      `cluster { name: c, ${addresses}, routes: [${routes.join(', ')}] }`,
    ]),
    'exec nats-server -c nats.conf',
  ].join('\n');
}

/** The line of a server's file that keeps messages in `directory`. */
function jetStreamLine(directory: string, { sync }: Settings): string {
  return `jetstream { store_dir: ${directory}${sync === 'always' ? ', sync_interval: always' : ''} }`;
}

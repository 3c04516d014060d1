import { setTimeout as sleep } from 'node:timers/promises';
import { defineSystem, type SystemDefinition } from '#definitions';
import type { ClusterNode } from '#interfaces';
import { DqliteClient } from './dqlite-client.ts';
import { dqliteProcess } from './dqlite-process.ts';
import { createRegisters, registerSession, setSession } from './register-session.ts';

const port = 9001;
const directory = '/data';
/** Further members get no vote. */
const votersMax = 3;
const prepareAttemptsMax = 120;
const prepareAgainAfterMs = 250;

/** SQLite, replicated with Raft. It is a library, so the nodes run the example server of its Go bindings. https://canonical.com/dqlite */
export const dqlite: SystemDefinition = defineSystem({
  versions: { debian: ['libdqlite0', 'go-dqlite', 'libc6', 'libgcc-s1', 'liblz4-1', 'libsqlite3-0', 'libuv1t64'] },
  nodes: 3,
  // `reads=leader`: a read is a plain query, which a leader answers alone. `confirmed`: it also writes the value again.
  settings: { version: '1.18.7', reads: 'confirmed' },
  choices: { reads: ['confirmed', 'leader'] },
  // The demo server writes info.yaml and cluster.yaml in two steps, and never starts after a crash between them. That would end every hunt.
  hunt: { faults: ['power'], without: ['first-start'] },
  // It takes only numeric addresses.
  command: ({ name, index, all }) => {
    const address = (node = ''): string => `$(getent ahostsv4 ${node} | sed 's/ .*//; q'):${port}`;
    const join = index === 0 ? '' : ` --join ${address(all[0])}`;
    return `exec dqlite-demo --api 127.0.0.1:8001 --db ${address(name)} --dir ${directory}${join}`;
  },
  process: dqliteProcess,
  ports: { db: port },
  data: [directory],
  ready: (at) => withClient(at, (client) => client.members()),
  prepare: async (at) => {
    for (let attempt = 1; ; attempt++) {
      try {
        await requireVoters(at);
        return await createRegisters(addressOf(at));
      } catch (error) {
        if (attempt === prepareAttemptsMax) throw error;
        await sleep(prepareAgainAfterMs);
      }
    }
  },
  leader: (at) => withClient(at, async (client) => (await client.leader()) === client.address),
  actions: {
    'transfer-leadership': {
      at: 'leader',
      perform: (at, _settings, { other }) =>
        withClient(at, async (client) => {
          const member = (await client.members()).find(({ address }) => address === addressOf(other));
          if (member === undefined || other.name === at.name) throw new Error('there is no other member');
          await client.transferLeadership(member);
        }),
    },
  },
  needs: 'majority',
  promisesRecovery: true,
  workloads: {
    register: (at, settings) => registerSession(addressOf(at), settings),
    set: (at, settings) => setSession(addressOf(at), settings),
  },
});

/** A node joins without a vote, and gets it later. @throws Error until the cluster is complete */
async function requireVoters(at: ClusterNode): Promise<void> {
  const members = await withClient(at, (client) => client.members());
  const voters = members.filter(({ isVoter }) => isVoter).length;
  if (members.length < at.all.length || voters < Math.min(at.all.length, votersMax))
    throw new Error(`the cluster has only ${members.length} members, and ${voters} of them vote`);
}

async function withClient<T>(at: ClusterNode, use: (client: DqliteClient) => Promise<T>): Promise<T> {
  const client = await DqliteClient.connect(addressOf(at));
  try {
    return await use(client);
  } finally {
    client.close();
  }
}

/** Clients and other nodes use the same port. */
function addressOf({ address, namedPorts }: ClusterNode): string {
  return `${address}:${namedPorts?.['db'] ?? port}`;
}

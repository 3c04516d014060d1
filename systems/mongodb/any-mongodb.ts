import type { Document, MongoClient, MongoClientOptions } from 'mongodb';
import {
  atPrimary,
  type BundledClient,
  DefiniteFailure,
  findPrimary,
  haveOnePrimary,
  NotConnected,
  type Server,
  type Session,
} from '#definitions';
import { connect, databaseName, driver } from './connect.ts';
import { hello } from './hello.ts';
import { registerSession, setSession } from './sessions.ts';

const unauthorized = 13;
const answerMs = 2_000;

/** MongoDB in a Compose file: alone, as a replica set, or behind routers. */
export function anyMongodb(): BundledClient {
  let concerns: MongoClientOptions = {};
  let isPrepared = false;
  const opening =
    (sessionOf: (client: MongoClient) => Session, empty: unknown) =>
    async (at: Server): Promise<Session> => {
      if (await haveAllForgotten(at)) return emptySession(at, empty);
      return atPrimary(at, isPrimary, async (primary) => sessionOf(await open(primary, concerns)));
    };
  return {
    usualPort: 27_017,
    dataFolders: (settings) => [...settings.values('dbpath'), '/data/db', '/data/configdb'],
    logins: ({ ofProject: settings }) => {
      const users = [...settings.values(String.raw`mongo\w*-root-user(?:name)?`, 'user'), 'root'];
      const passwords = settings.values(String.raw`mongo\w*-root-password`, 'pwd');
      return [...users.flatMap((user) => passwords.map((password) => ({ user, password }))), {}];
    },
    promises: (settings) => ({
      faults: ['power'],
      recovers: true,
      ...(settings.mentions(/--configdb|\bmongos\b/) && { traits: ['sharded'], elects: false }),
      untested: ['weaker concerns than "majority" and "linearizable", because they allow lost writes and stale reads'],
    }),
    ready: async (at) => {
      const { ismaster, secondary, arbiterOnly, primary, isreplicaset } = await hello(at);
      if (isreplicaset === true && isPrepared) return haveAllForgotten(at);
      if (isreplicaset === true)
        throw new NotConnected('it is in no replica set; a job or "prepare" has to initiate one');
      if (arbiterOnly === true) return true; // it has no users
      if (ismaster !== true && !(secondary === true && primary !== undefined)) return false;
      if (at.login.password !== undefined) await ask(at, { ping: 1 });
      return true;
    },
    areJoined: async (all) => all[0]?.traits.includes('sharded') === true || haveOnePrimary(all, isPrimary),
    prepare: async (at) => {
      const primary = await findPrimary(at, isPrimary);
      concerns = await concernsOf(primary);
      await withClient(primary, concerns, (client) => client.db(databaseName).collection('prepared').insertOne({}));
      isPrepared = true;
    },
    leader: isPrimary,
    workloads: { set: opening(setSession, []), register: opening(registerSession, null) },
  };
}

/** A write concern that the operator has made the default is tested as it is. It is also left to the server whether a majority syncs. */
async function concernsOf(primary: Server): Promise<MongoClientOptions> {
  const { setName, msg } = await hello(primary);
  if ((setName ?? msg) === undefined) return { writeConcern: { w: 'majority' } };
  const defaults = await ask(primary, { getDefaultRWConcern: 1 }).catch((error: unknown): Document => {
    // Versions before 4.4 do not know the command.
    if (error instanceof driver.MongoServerError && error.code !== unauthorized) return {};
    throw error;
  });
  return {
    readConcernLevel: 'linearizable',
    ...(defaults['defaultWriteConcernSource'] !== 'global' && { writeConcern: { w: 'majority' } }),
  };
}

/** In a sharded cluster, only the routers serve clients. */
async function isPrimary(at: Server): Promise<boolean> {
  const { ismaster, msg } = await hello(at);
  return at.traits.includes('sharded') ? msg === 'isdbgrid' : ismaster === true;
}

/** Whether no member has the configuration of the set, which it stores with its data. Such members refuse all reads. */
async function haveAllForgotten(at: Server): Promise<boolean> {
  for (const name of new Set([at.name, ...at.all])) {
    const member = await at.peer(name);
    if ((await hello(member))['isreplicaset'] !== true) return false;
    const stored = await withClient(member, { socketTimeoutMS: answerMs }, (client) =>
      client.db('local').collection('system.replset').findOne(),
    );
    if (stored !== null) return false;
  }
  return true;
}

function emptySession(at: Server, empty: unknown): Session {
  return {
    perform: async (f) => {
      if (f === 'read' && (await haveAllForgotten(at))) return empty;
      if (f !== 'read' && (await hello(at))['isreplicaset'] === true)
        throw new DefiniteFailure('it is in no replica set');
      throw new Error('the replica set was initiated again');
    },
  };
}

function ask(at: Server, command: Document): Promise<Document> {
  return withClient(at, { socketTimeoutMS: answerMs }, (client) => client.db('admin').command(command));
}

async function withClient<T>(
  at: Server,
  options: MongoClientOptions,
  use: (client: MongoClient) => Promise<T>,
): Promise<T> {
  const client = await open(at, options);
  try {
    return await use(client);
  } finally {
    await client.close();
  }
}

function open(at: Server, options: MongoClientOptions): Promise<MongoClient> {
  const { user: username = 'root', password, database: authSource = 'admin' } = at.login;
  const login = password !== undefined && { auth: { username, password }, authSource };
  return connect({ ...at, name: at.address }, at.port, { directConnection: true, ...login, ...options });
}

import type { Document, MongoClient, MongoClientOptions } from 'mongodb';
import { atPrimary, type BundledClient, findPrimary, haveOnePrimary, type Server, type Session } from '#definitions';
import { connect, databaseName, driver } from './connect.ts';
import { registerSession, setSession } from './sessions.ts';

const unauthorized = 13;

/** MongoDB in a Compose file: alone, as a replica set, or behind routers. */
export function anyMongodb(): BundledClient {
  let concerns: MongoClientOptions = {};
  const opening = (sessionOf: (client: MongoClient) => Session) => (at: Server) =>
    atPrimary(at, isPrimary, async (primary) => sessionOf(await open(primary, concerns)));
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
      traits: settings.mentions(/--configdb|\bmongos\b/) ? ['sharded'] : [],
      untested: ['weaker concerns than "majority" and "linearizable", because they allow lost writes and stale reads'],
    }),
    ready: async (at) => {
      const { ismaster, secondary, arbiterOnly, primary } = await hello(at);
      if (arbiterOnly === true) return true; // it has no users
      if (ismaster !== true && !(secondary === true && primary !== undefined)) return false;
      if (at.login.password !== undefined) await ask(at, { ping: 1 });
      return true;
    },
    areJoined: async (all) => all[0]?.traits.includes('sharded') === true || haveOnePrimary(all, isPrimary),
    prepare: async (at) => {
      const primary = await findPrimary(at, isPrimary);
      concerns = await concernsOf(primary);
      const client = await open(primary, concerns);
      await client
        .db(databaseName)
        .collection('prepared')
        .insertOne({})
        .finally(() => client.close());
    },
    leader: isPrimary,
    workloads: { set: opening(setSession), register: opening(registerSession) },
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

/** It needs no login, which would cost much CPU time. */
function hello(at: Server): Promise<Document> {
  return ask({ ...at, login: {} }, { isMaster: 1 });
}

async function ask(at: Server, command: Document): Promise<Document> {
  const client = await open(at, { socketTimeoutMS: 2_000 });
  return client
    .db('admin')
    .command(command)
    .finally(() => client.close());
}

function open(at: Server, options: MongoClientOptions): Promise<MongoClient> {
  const { user: username = 'root', password, database: authSource = 'admin' } = at.login;
  const login = password !== undefined && { auth: { username, password }, authSource };
  return connect({ ...at, name: at.address }, at.port, { directConnection: true, ...login, ...options });
}

import type { Connection } from 'mariadb';
import { atPrimary, type BundledClient, findPrimary, haveOnePrimary, type Server, type Session } from '#definitions';
import { connect, withConnection } from './mariadb-client.ts';
import { askedVariables, mysqlPromises } from './mysql-promises.ts';

/** For a login without a database. */
const ownDatabase = 'ballotproof';
/** The database or the table does not exist. */
const missing: readonly unknown[] = [1049, 1146];

/** MySQL or MariaDB in a Compose file: alone, with replicas, or with Galera. */
export const anyMysql: BundledClient = {
  usualPort: 3306,
  dataFolders: (settings) => [...settings.values('datadir'), '/var/lib/mysql'],
  logins: (settings) => {
    const given = (name: string): readonly string[] => settings.values(`(?:mysql|mariadb)-${name}`);
    const [database] = given('database');
    return [
      ...given('root-password').map((password) => ({ user: 'root', password, database })),
      ...given('user').map((user) => ({ user, password: given('password')[0], database })),
      { user: 'root', database },
    ];
  },
  promises: mysqlPromises,
  askSettings: (at) =>
    withConnection(at, async (connection) => {
      const query = 'show global variables where variable_name in (?)';
      const rows = await connection.query<{ Variable_name: string; Value: string }[]>(query, [askedVariables]);
      // A login may lack the right to ask for the role.
      const role = await isPrimary(at).then(
        (is) => (is ? 'primary' : 'replica'),
        () => 'unknown',
      );
      return { ...Object.fromEntries(rows.map((row) => [row.Variable_name, row.Value])), role };
    }),
  ready: async (at) => ['Synced', undefined].includes((await withConnection(at, galeraStatus))?.state),
  areJoined: async (all) => {
    const states = await Promise.all(all.map((at) => withConnection(at, galeraStatus)));
    return states.every((one) => (one?.size ?? 0) > 1) || haveOnePrimary(all, isPrimary);
  },
  prepare: async (at) =>
    withConnection(await findPrimary(at, isPrimary), async (connection) => {
      if (at.login.database === undefined) await connection.query(`create database if not exists ${ownDatabase}`);
      await connection.query(`create table if not exists ${tableOf(at, connection)} (id int primary key)`);
    }),
  tryWork: async (at) =>
    withConnection(await findPrimary(at, isPrimary), (connection) =>
      connection.query(`insert into ${tableOf(at, connection)} select id from ${tableOf(at, connection)} where false`),
    ),
  ownSet: (at) => withConnection(at, (connection) => elements(at, connection)),
  workloads: { set: (at) => atPrimary(at, isPrimary, setSession) },
};

/** Null: the server runs without Galera. */
async function galeraStatus(connection: Connection): Promise<Readonly<{ state: string; size: number }> | null> {
  const rows = await connection.query<{ Variable_name: string; Value: string }[]>("show status like 'wsrep%'");
  const status = new Map(rows.map((row) => [row.Variable_name, row.Value]));
  const state = status.get('wsrep_local_state_comment');
  return state === undefined ? null : { state, size: Number(status.get('wsrep_cluster_size')) };
}

/** A replica need not be read-only. With Galera, each node is a primary. */
function isPrimary(at: Server): Promise<boolean> {
  return withConnection(at, async (connection) => {
    if ((await galeraStatus(connection)) !== null) return true;
    const [readOnly] = await connection.query<{ Value: string }[]>("show variables like 'read_only'");
    if (readOnly?.Value !== 'OFF') return false;
    // Old servers know only the second statement, and new ones only the first.
    const sources = await connection
      .query<unknown[]>('show replica status')
      .catch(() => connection.query<unknown[]>('show slave status'));
    return sources.length === 0;
  });
}

async function setSession(at: Server): Promise<Session> {
  const connection = await connect(at);
  return {
    perform: async (f, value) => {
      if (f === 'read') return elements(at, connection);
      await connection.query(`insert into ${tableOf(at, connection)} values (?)`, [value]);
      return value;
    },
    close: () => connection.destroy(),
  };
}

/** A server that has lost the table has lost its elements. A node of Galera catches up first. */
async function elements(at: Server, connection: Connection): Promise<readonly number[]> {
  if ((await galeraStatus(connection)) !== null) await connection.query('set session wsrep_sync_wait = 1');
  try {
    return (await connection.query<{ id: number }[]>(`select id from ${tableOf(at, connection)}`)).map(({ id }) => id);
  } catch (error) {
    if (error instanceof Error && 'errno' in error && missing.includes(error.errno)) return [];
    throw error;
  }
}

function tableOf({ login: { database = ownDatabase } }: Server, connection: Connection): string {
  return `${connection.escapeId(database)}.ballotproof_elements`;
}

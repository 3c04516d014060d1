import type { Client } from 'pg';
import { atPrimary, type BundledClient, findPrimary, haveOnePrimary, type Server, type Session } from '#definitions';
import { errorLine, waitUntil } from '#foundation';
import { connect, withConnection } from './postgres-client.ts';

/** The database may have the tables of an application. */
const table = 'ballotproof_elements';
const undefinedTable = '42P01';
const standbyMs = 2_000;

/** PostgreSQL in a Compose file: alone, or with standbys. */
export function anyPostgres(): BundledClient {
  /** The standbys that have to confirm an operation, because any of them may become the primary. */
  let standbys = 0;
  return {
    usualPort: 5432,
    dataFolders: (settings) => [...settings.values('pgdata', String.raw`(?:\w+-)?data-dir`), '/var/lib/postgresql'],
    logins: (settings) => {
      const user = settings.value('postgres(?:ql)?-user(?:name)?') ?? 'postgres';
      const password = settings.value('postgres(?:ql)?-password');
      const ofSuperuser = settings.values(
        String.raw`\w+-(?:postgres|superuser)-password`,
        'pgpassword(?:-superuser)?',
        'password',
      );
      return [
        { user, password, database: settings.value('postgres(?:ql)?-(?:db|database)') ?? 'postgres' },
        ...ofSuperuser.map((other) => ({ user: settings.value('patroni-superuser-username'), password: other })),
      ];
    },
    promises: (settings) => {
      if (settings.servers.length === 1) return { faults: ['power'], recovers: true, repairsTornWrites: true };
      const failsOver = settings.mentions(/patroni|spilo|repmgr|stolon|pg_?auto_?(?:ctl|failover)/i);
      return {
        faults: ['power'],
        recovers: false,
        repairsTornWrites: true,
        elects: failsOver,
        converges: true,
        traits: failsOver ? ['failover'] : [],
        untested: [
          failsOver
            ? 'commits that a standby has not confirmed, because a failover may lose them'
            : 'reads at standbys, because PostgreSQL allows them to be stale',
        ],
      };
    },
    ready: (at) => withConnection(at, async () => true),
    areJoined: (all) => haveOnePrimary(all, isPrimary),
    prepare: async (at) =>
      withConnection(await findPrimary(at, isPrimary), async (client) => {
        await client.query(`create table if not exists ${table} (id int primary key)`);
        if (!at.traits.includes('failover')) return;
        const kinds = await Promise.all(at.all.map(async (name) => kindOf(await at.peer(name))));
        standbys = kinds.filter((kind) => kind === 'standby').length;
        await replicated(client, standbys).catch((error: unknown) => {
          throw new Error(`${errorLine(error)}, or the user lacks the role pg_monitor to see that`);
        });
      }),
    tryWork: async (at) =>
      withConnection(await findPrimary(at, isPrimary), (client) =>
        client.query(`insert into ${table} select id from ${table} where false`),
      ),
    leader: isPrimary,
    ownSet: (at) => withConnection(at, elements),
    workloads: { set: (at) => atPrimary(at, isPrimary, (primary) => setSession(primary, standbys)) },
  };
}

/** A pool or a proxy answers with the address of another server, and may send reads to a standby. */
async function kindOf(at: Server): Promise<'primary' | 'standby' | 'proxy'> {
  const { rows } = await withConnection(at, (client) =>
    client.query<{ follows: boolean; host: string | null }>(
      'select pg_is_in_recovery() as follows, host(inet_server_addr()) as host',
    ),
  );
  if (rows[0]?.host !== at.address) return 'proxy';
  return rows[0].follows ? 'standby' : 'primary';
}

async function isPrimary(at: Server): Promise<boolean> {
  return (await kindOf(at)) === 'primary';
}

async function setSession(at: Server, standbys: number): Promise<Session> {
  const client = await connect(at);
  return {
    perform: async (f, value) => {
      if (f === 'add') await client.query(`insert into ${table} values ($1)`, [value]);
      const result = f === 'add' ? value : await elements(client);
      if (standbys > 0) await replicated(client, standbys);
      return result;
    },
    close: () => client.end(),
  };
}

/** A server that has lost the table has lost its elements. */
async function elements(client: Client): Promise<readonly number[]> {
  try {
    return (await client.query<{ id: number }>(`select id from ${table}`)).rows.map(({ id }) => id);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === undefinedTable) return [];
    throw error;
  }
}

/** @throws Error unless the standbys get all that the primary has synced */
async function replicated(client: Client, standbys: number): Promise<void> {
  const { rows } = await client.query<{ lsn: string }>('select pg_current_wal_flush_lsn() as lsn');
  const haveIt = async (): Promise<boolean> =>
    (await client.query('select 1 from pg_stat_replication where flush_lsn >= $1', [rows[0]?.lsn])).rows.length >=
    standbys;
  if (!(await waitUntil(haveIt, { timeoutMs: standbyMs, pauseShare: 1 })))
    throw new Error('a standby has not confirmed the commit');
}

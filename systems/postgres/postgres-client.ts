import type { Client } from 'pg';
import { elementsIn, loadDriver, type Micro, type NodeWithLogin, type Session, sqlTransactions } from '#definitions';
import type { ClusterNode } from '#interfaces';

const pg = await loadDriver<typeof import('pg')>('pg');

/** Many clients connect simultaneously, and each needs a server process. */
const connectTimeoutMs = 5000;
const usualPort = 5432;

/** Serialization failure, and deadlock. The transaction is rolled back. */
const undone: readonly unknown[] = ['40001', '40P01'];

/** Connects a client. If an idle connection breaks, its next statement fails. */
export async function connect({ address: host, port = usualPort, login }: NodeWithLogin): Promise<Client> {
  const client = new pg.Client({
    host,
    port,
    user: login?.user ?? 'postgres',
    database: login?.database ?? 'postgres',
    // With a function, the driver never sends a password from the environment of this machine.
    ...(login !== undefined && { password: () => login.password ?? '' }),
    connectionTimeoutMillis: connectTimeoutMs,
  });
  client.on('error', () => undefined);
  await client.connect();
  return client;
}

/** Runs `act` with a new connection. */
export async function withConnection<T>(at: ClusterNode, act: (client: Client) => Promise<T>): Promise<T> {
  const client = await connect(at);
  try {
    return await act(client);
  } finally {
    await client.end();
  }
}

/** Creates the tables for `append` and `set`. */
export function createTables(at: ClusterNode): Promise<unknown> {
  return withConnection(at, (client) =>
    client.query('create table lists (id text primary key, elements text); create table elements (id int primary key)'),
  );
}

/** A client of `set`. Each element is a row. */
export async function setSession(at: ClusterNode): Promise<Session> {
  const client = await connect(at);
  return {
    perform: async (f, value) => {
      if (f === 'add') return void (await client.query('insert into elements values ($1)', [value]));
      return (await client.query<{ id: number }>('select id from elements')).rows.map(({ id }) => id);
    },
    close: () => client.end(),
  };
}

/** A list, or the set, as this server has it. The set has no key in its workload. */
export function ownValue(at: ClusterNode, key: string): Promise<unknown> {
  return withConnection(at, async (client) => {
    if (key === '') return (await client.query<{ id: number }>('select id from elements')).rows.map(({ id }) => id);
    const { rows } = await client.query<{ elements: string }>('select elements from lists where id = $1', [key]);
    return elementsIn(rows[0]?.elements ?? null);
  });
}

/** A client of `append`, with transactions in `mode`, such as `isolation level serializable`. */
export async function appendSession(at: ClusterNode, mode: string): Promise<Session> {
  const client = await connect(at);
  return sqlTransactions({
    begin: `start transaction ${mode}`,
    run: (statement) => client.query(statement),
    read: async (key) => {
      const { rows } = await client.query<{ elements: string }>('select elements from lists where id = $1', [key]);
      return rows[0]?.elements ?? null;
    },
    append: (key, element) =>
      client.query(
        "insert into lists as list values ($1, $2) on conflict (id) do update set elements = list.elements || ',' || $2",
        [key, String(element)],
      ),
    isUndone: (error) => error instanceof Error && 'code' in error && undone.includes(error.code),
    close: () => client.end(),
  });
}

/** A client of transactions that only read. Each is one statement, which sees one snapshot at every isolation level. */
export async function readSession(at: ClusterNode): Promise<Session> {
  const client = await connect(at);
  return {
    perform: async (_txn, micros: readonly Micro[]) => {
      const keys = micros.map(([, key]) => key);
      const { rows } = await client.query<{ id: string; elements: string }>(
        'select id, elements from lists where id = any($1)',
        [keys],
      );
      const lists = new Map(rows.map(({ id, elements }) => [id, elements]));
      return micros.map(([f, key]) => [f, key, elementsIn(lists.get(key) ?? null)]);
    },
    close: () => client.end(),
  };
}

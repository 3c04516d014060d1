import type { Connection } from 'mariadb';
import { loadDriver, type NodeWithLogin, type Session, sqlTransactions } from '#definitions';
import type { ClusterNode } from '#interfaces';

const { createConnection } = await loadDriver<typeof import('mariadb')>('mariadb');

const connectTimeoutMs = 2000;
const usualPort = 3306;

/** Creates the clients' user and database. The server reads one statement per line. */
export const initialStatements = `create database if not exists test;
create or replace user ballotproof;
grant all on *.* to ballotproof;
`;

/** Deadlock, lock wait timeout, changed record, and in a cluster: no majority. The transaction is rolled back. */
const undone: readonly unknown[] = [1213, 1205, 1020, 1047];

/** Whether the server reports that it has rolled back the transaction. */
export function isUndone(error: unknown): boolean {
  return error instanceof Error && 'errno' in error && undone.includes(error.errno);
}

/** Connects a client. If an idle connection breaks, its next statement fails. */
export async function connect({ address: host, port = usualPort, login }: NodeWithLogin): Promise<Connection> {
  const connection = await createConnection({
    host,
    ...(login === undefined
      ? { user: 'ballotproof', database: 'test' }
      : {
          port,
          user: login.user ?? 'root',
          password: login.password ?? '',
          allowPublicKeyRetrieval: true,
          initSql: 'set autocommit = 1',
        }),
    connectTimeout: connectTimeoutMs,
  });
  connection.on('error', () => undefined);
  return connection;
}

/** Runs `act` with a new connection. */
export async function withConnection<T>(at: ClusterNode, act: (connection: Connection) => Promise<T>): Promise<T> {
  const connection = await connect(at);
  try {
    return await act(connection);
  } finally {
    connection.destroy();
  }
}

/** A client of `append`, with transactions at `isolation`. */
export async function appendSession(at: ClusterNode, isolation: string): Promise<Session> {
  const connection = await connect(at);
  await connection.query(`set session transaction isolation level ${isolation}`);
  return sqlTransactions({
    begin: 'start transaction',
    run: (statement) => connection.query(statement),
    read: async (key) => {
      const [row] = await connection.query<{ elements: string }[]>('select elements from lists where id = ?', [key]);
      return row?.elements ?? null;
    },
    append: (key, element) =>
      connection.query("insert into lists values (?, ?) on duplicate key update elements = concat(elements, ',', ?)", [
        key,
        String(element),
        String(element),
      ]),
    isUndone,
    close: () => connection.destroy(),
  });
}

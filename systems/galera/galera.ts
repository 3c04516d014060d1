import type { Connection } from 'mariadb';
import { DefiniteFailure, defineSystem, type Session, type SystemDefinition } from '#definitions';
import type { ClusterNode } from '#interfaces';
import {
  createDirectories,
  dataDirectory,
  isolationLevels,
  mariadbImages,
  promiseOf,
  serverCommand,
} from '../mariadb/mariadb.ts';
import { appendSession, connect, initialStatements, isUndone, withConnection } from '../mariadb/mariadb-client.ts';

type ServerSettings = Readonly<Record<string, string>>;

/** Distributions install the library in different folders. */
const provider = '$(ls /usr/lib*/galera*/libgalera_smm.so | head -n 1)';

/** A server that joins the cluster of `all`, or bootstraps one. */
function nodeCommand({ name, all }: ClusterNode, settings: ServerSettings, options: readonly string[] = []): string {
  return serverCommand(settings, [
    '--binlog-format=ROW --innodb-autoinc-lock-mode=2',
    `--wsrep-on=ON --wsrep-provider=${provider} --wsrep-sst-method=rsync`,
    `--wsrep-cluster-name=ballotproof --wsrep-cluster-address=gcomm://${all.join(',')} --wsrep-node-name=${name}`,
    `--wsrep-sync-wait=${settings['sync-wait']} --innodb-flush-log-at-trx-commit=${settings['flush']}`,
    ...options,
  ]);
}

/** Prints the last transaction in the data of a stopped node, as `cluster:number`. */
function recoverPosition(at: ClusterNode, settings: ServerSettings): string {
  return `${nodeCommand(at, settings, ['--wsrep-recover'])} 2>&1 | sed -n 's/.*Recovered position: *//p'`;
}

/** A node refuses to bootstrap a cluster unless its state says that it was the last one running. */
const allowToBegin = `sed -i 's/^safe_to_bootstrap: 0/safe_to_bootstrap: 1/' ${dataDirectory}/grastate.dat`;

/** https://mariadb.com/docs/galera-cluster */
export const galera: SystemDefinition = defineSystem({
  ...mariadbImages,
  nodes: 3,
  settings: { isolation: 'repeatable read', snapshot: 'off', 'sync-wait': '0', flush: '1' },
  choices: {
    isolation: Object.keys(isolationLevels),
    snapshot: ['off', 'on'],
    'sync-wait': ['0', '7'],
    flush: ['0', '1', '2'],
  },
  promises: (settings) => {
    const promise = promiseOf(settings);
    return promise === 'snapshot-isolation' && settings['sync-wait'] === '7' ? 'strong-snapshot-isolation' : promise;
  },
  load: { concurrency: '9', rate: '500', lists: { keysInUse: 3, appendsPerKey: 64, microsMax: 4 } },
  files: () => ({ '/etc/init.sql': initialStatements }),
  command: (at, settings, occasion) => {
    const isNew = occasion === 'first' || occasion === 'join';
    const options = [
      ...(occasion === 'first' || occasion === 'after-all-died' ? ['--wsrep-new-cluster'] : []),
      ...(isNew ? [] : ['--wsrep-start-position="$position"']),
    ];
    return [
      createDirectories,
      ...(isNew ? [] : [`position=$(${recoverPosition(at, settings)})`]),
      ...(occasion === 'after-all-died' ? [allowToBegin] : []),
      `exec ${nodeCommand(at, settings, options)}`,
    ].join('\n');
  },
  progress: (at, settings) => `${createDirectories}\n${recoverPosition(at, settings)} | sed 's/.*://'`,
  data: [dataDirectory],
  start: 'first-alone',
  startSeconds: 120,
  ready: (at) =>
    withConnection(at, async (connection) => {
      const [row] = await connection.query<{ Value: string }[]>("show status like 'wsrep_local_state_comment'");
      return row?.Value === 'Synced';
    }),
  prepare: (at) =>
    withConnection(at, async (connection) => {
      await connection.query('create table lists (id varchar(32) primary key, elements text)');
      await connection.query('create table elements (id int primary key)');
    }),
  needs: 'majority',
  workloads: {
    append: (at, { isolation = '' }) => appendSession(at, isolation),
    set: async (at) => setSession(await connect(at)),
  },
});

/** Each element is a row. */
function setSession(connection: Connection): Session {
  return {
    perform: async (f, value) => {
      if (f === 'read') {
        const rows = await connection.query<{ id: number }[]>('select id from elements');
        return rows.map(({ id }) => id);
      }
      try {
        await connection.query('insert into elements values (?)', [value]);
        return value;
      } catch (error) {
        throw isUndone(error) ? new DefiniteFailure(String(error)) : error;
      }
    },
    close: () => connection.destroy(),
  };
}

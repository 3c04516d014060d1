import { defineSystem, type Settings, type SystemDefinition } from '#definitions';
import { appendSession, initialStatements, withConnection } from './mariadb-client.ts';

const packages = ['mariadb-server', 'galera-4', 'rsync'];

/** The default image, and the packages of other versions. Galera uses the same. */
export const mariadbImages: Pick<SystemDefinition, 'packages' | 'versions'> = {
  packages,
  versions: { debian: packages },
};

export const dataDirectory = '/var/lib/mysql';

/** Shell lines that create the directory of the socket, and the system tables if the image has none. */
export const createDirectories: string = [
  'mkdir -p /run/mysqld && chown mysql /run/mysqld',
  `[ -d ${dataDirectory}/mysql ] || mariadb-install-db --user=mysql --datadir=${dataDirectory} --skip-test-db >&2 || exit`,
].join('\n');

/** The isolation levels, each with the consistency model that it is documented to have. */
export const isolationLevels: Readonly<Record<string, string>> = {
  'read committed': 'read-committed',
  'repeatable read': 'repeatable-read',
  serializable: 'serializable',
};

/** With `snapshot=on`, repeatable read is documented to be snapshot isolation. */
export function promiseOf({ isolation = '', snapshot }: Settings): string {
  if (isolation === 'repeatable read' && snapshot === 'on') return 'snapshot-isolation';
  return isolationLevels[isolation] ?? 'serializable';
}

/** The command of a server, with further options. */
export function serverCommand({ snapshot }: Settings, options: readonly string[] = []): string {
  return [
    'mariadbd --user=mysql --bind-address=0.0.0.0 --skip-name-resolve --init-file=/etc/init.sql',
    `--datadir=${dataDirectory} --innodb-snapshot-isolation=${snapshot}`,
    ...options,
  ].join(' ');
}

/** https://mariadb.org */
export const mariadb: SystemDefinition = defineSystem({
  ...mariadbImages,
  nodes: 1,
  settings: { isolation: 'repeatable read', snapshot: 'off' },
  choices: { isolation: Object.keys(isolationLevels), snapshot: ['off', 'on'] },
  promises: promiseOf,
  load: { concurrency: '10', rate: '500', lists: { keysInUse: 3, appendsPerKey: 64, microsMax: 4 } },
  files: () => ({ '/etc/init.sql': initialStatements }),
  command: (_at, settings) => `${createDirectories}\nexec ${serverCommand(settings)}`,
  data: [dataDirectory],
  ready: (at) => withConnection(at, async () => true),
  prepare: (at) =>
    withConnection(at, (connection) =>
      connection.query('create table lists (id varchar(32) primary key, elements text)'),
    ),
  workloads: { append: (at, { isolation = '' }) => appendSession(at, isolation) },
});

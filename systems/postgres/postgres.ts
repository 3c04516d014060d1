import { defineSystem, type SystemDefinition } from '../definition/definition.ts';
import { appendSession, createLists, withConnection } from './postgres-client.ts';

/** The isolation levels, each with the consistency model that it is documented to have. */
export const isolationLevels: Readonly<Record<string, string>> = {
  'read committed': 'read-committed',
  'repeatable read': 'snapshot-isolation',
  serializable: 'serializable',
};

const version = '/usr/lib/postgresql/15';

/** The packages of the image. */
export const postgresPackages: readonly string[] = ['postgresql-15'];

/** The data directory of Debian's package. */
export const dataDirectory = '/var/lib/postgresql/15/main';

/** A shell command that starts a server. `options` are settings of the server, such as `fsync=off`. */
export function serverCommand(options: readonly string[] = []): string {
  const settings = [
    'config_file=/etc/postgresql/15/main/postgresql.conf',
    'hba_file=/etc/postgresql/clients.conf',
    'listen_addresses=*',
    // The clients share few lists, so the default of one second leaves most of them deadlocked most of the time.
    'deadlock_timeout=10ms',
    ...options,
  ];
  return `exec ${asPostgres(`${version}/bin/postgres -D ${dataDirectory} ${settings.map((each) => `-c "${each}"`).join(' ')}`)}`;
}

/** Runs a command as the user of the server, which refuses to run as root. */
export function asPostgres(command: string): string {
  return `setpriv --reuid=postgres --regid=postgres --init-groups ${command}`;
}

/** Accepts every client in the run's network. */
export const clientRules: Readonly<Record<string, string>> = {
  '/etc/postgresql/clients.conf': 'local all all trust\nhost all all all trust\nhost replication all all trust\n',
};

/** https://www.postgresql.org */
export const postgres: SystemDefinition = defineSystem({
  packages: postgresPackages,
  nodes: 1,
  settings: { isolation: 'serializable' },
  choices: { isolation: Object.keys(isolationLevels) },
  hunt: { settings: { isolation: Object.keys(isolationLevels) } }, // each is held to its own promise
  promises: ({ isolation = '' }) => isolationLevels[isolation] ?? 'serializable',
  load: { concurrency: '10', rate: '500', lists: { keysInUse: 3, appendsPerKey: 64, microsMax: 4 } },
  files: () => clientRules,
  command: () => serverCommand(),
  data: [dataDirectory],
  ready: (at) => withConnection(at, async () => true),
  prepare: createLists,
  workloads: { append: (at, { isolation = '' }) => appendSession(at, `isolation level ${isolation}`) },
});

import { definitionIn, type SystemDefinition } from '#definitions';
import { bundledYaml } from '#harness/stored';

/** The bundled systems, by the name that `--system` takes. Each is loaded when it is used. */
export const knownSystems: Readonly<Record<string, () => Promise<SystemDefinition>>> = {
  dqlite: async () => (await import('./dqlite/dqlite.ts')).dqlite,
  etcd: async () => (await import('./etcd/etcd.ts')).etcd,
  galera: async () => (await import('./galera/galera.ts')).galera,
  mariadb: async () => (await import('./mariadb/mariadb.ts')).mariadb,
  'mongodb-sharded': async () => (await import('./mongodb-sharded/mongodb-sharded.ts')).mongodbSharded,
  mongodb: async () => (await import('./mongodb/mongodb.ts')).mongodb,
  nats: async () => (await import('./nats/nats.ts')).nats,
  ovsdb: async () => (await import('./ovsdb/ovsdb.ts')).ovsdb,
  patroni: () => definitionIn(bundledYaml('patroni')),
  'postgres-replicated': async () => (await import('./postgres-replicated/postgres-replicated.ts')).postgresReplicated,
  postgres: async () => (await import('./postgres/postgres.ts')).postgres,
  rabbitmq: async () => (await import('./rabbitmq/rabbitmq.ts')).rabbitmq,
  redis: async () => (await import('./redis/redis.ts')).redis,
  valkey: async () => (await import('./valkey/valkey.ts')).valkey,
  zookeeper: async () => (await import('./zookeeper/zookeeper.ts')).zookeeper,
};

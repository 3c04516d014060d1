import {
  type BundledClient,
  type ReportedByNode,
  type Spoken,
  type SpokenSystem,
  type SystemDefinition,
  spokenCluster,
  withBundledClient,
} from '#definitions';

/** Each is loaded when it is used, because some need an npm package. */
export const bundledClients: Readonly<Record<SpokenSystem, () => Promise<BundledClient>>> = {
  etcd: async () => (await import('./etcd/any-etcd.ts')).anyEtcd,
  mongodb: async () => (await import('./mongodb/any-mongodb.ts')).anyMongodb(),
  mysql: async () => (await import('./mariadb/any-mysql.ts')).anyMysql,
  nats: async () => (await import('./nats/any-nats.ts')).anyNats,
  'nats-core': async () => (await import('./nats/any-nats.ts')).anyCoreNats,
  postgres: async () => (await import('./postgres/any-postgres.ts')).anyPostgres(),
  rabbitmq: async () => (await import('./rabbitmq/any-rabbitmq.ts')).anyRabbitmq,
  redis: async () => (await import('./redis/any-redis.ts')).anyRedis(),
  zookeeper: async () => (await import('./zookeeper/any-zookeeper.ts')).anyZookeeper,
};

/**
 * A definition with the client that its key `speaks` names. `known`: for the controller of a simulation, which cannot read a Compose file.
 * @throws UsageError
 */
export async function spokenDefinition(
  name: string,
  definition: SystemDefinition,
  known?: Spoken,
  reported?: ReportedByNode,
): Promise<SystemDefinition> {
  const { speaks } = definition;
  if (speaks === undefined) return definition;
  const client = await bundledClients[speaks.system]();
  const spoken = known ?? (await spokenCluster({ name, definition }, speaks, client, reported));
  return withBundledClient(definition, { speaks, client, spoken });
}

/** The values of the key `speaks`. `nats-core` is NATS without JetStream. `redis` includes Valkey, and `mysql` includes MariaDB. */
export const spokenSystems = [
  'etcd',
  'mongodb',
  'mysql',
  'nats',
  'nats-core',
  'postgres',
  'rabbitmq',
  'redis',
  'zookeeper',
] as const;

export type SpokenSystem = (typeof spokenSystems)[number];

export function isSpokenSystem(word: string): word is SpokenSystem {
  return spokenSystems.some((system) => system === word);
}

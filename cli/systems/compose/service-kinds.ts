/** What a service is for. A Compose file hardly ever says so, and this file has the usual names from which it is guessed. */
import { clientsSender } from '#nemesis';
import type { StackService } from './stack-service.ts';

/** `store`: a database or a broker. `proxy`: a web server, which may pass requests on. `pages`: a front end for browsers. */
export type ServiceKind = 'app' | 'store' | 'proxy' | 'pages';

/** The rest of a sentence about a service that gets no role. `isGuess`: the Compose file does not say so. */
export type LeftOut = Readonly<{ why: string; isGuess: boolean }>;

const stores =
  anyOf(`postgres postgresql postgis pgvector timescaledb pgbouncer mysql mariadb percona mssql redis redismod valkey keydb
  dragonfly memcached mongo mongodb couchdb cassandra scylla cockroach clickhouse influxdb neo4j elasticsearch opensearch solr meilisearch
  qdrant minio localstack rabbitmq activemq nats kafka redpanda zookeeper mosquitto etcd consul vault keycloak`);
const proxies = anyOf('nginx openresty caddy httpd haproxy traefik envoy varnish');
const tools =
  anyOf(`adminer pgadmin pgadmin4 pgweb phpmyadmin mongo-express redis-commander redisinsight redis-insight kafka-ui kafdrop
  akhq mailhog mailpit maildev mailcatcher flower grafana prometheus alertmanager kibana jaeger zipkin exporter cadvisor portainer dozzle
  watchtower swagger-ui certbot`);
const pages = anyOf('frontend front ui client spa static docs storybook');
const jobNames = anyOf(
  'migrate migration migrations migrator flyway liquibase init setup seed seeder bootstrap test tests',
);
const jobCommands = /(?<![\w-])(?:migrate|db:\w+|upgrade head|collectstatic|seed)(?![\w-])/;

/** Databases, brokers, mail, debuggers, gRPC and TLS. */
const otherPorts = [
  22, 25, 53, 443, 587, 1025, 1433, 1883, 2181, 2345, 3306, 4222, 5005, 5432, 5672, 5678, 6379, 8443, 9042, 9092, 9229,
  9230, 11_211, 26_379, 27_017, 33_060, 35_729, 50_051,
];

export function kindOf({ name, image, isBuilt, ports }: StackService): ServiceKind {
  if (proxies.test(image)) return 'proxy';
  // An image of the user may be called "redis-app", and has another port then.
  if (stores.test(image) && (isBuilt || !/\b(?:app|api|web|service)\b/.test(image))) return 'store';
  if (ports.some((port) => [3306, 5432, 6379, 27_017].includes(port))) return 'store';
  return pages.test(name) ? 'pages' : 'app';
}

/** The ports of a service that may speak plain HTTP, the published ones first. */
export function webPorts({ ports }: StackService): readonly number[] {
  return ports.filter((port) => !otherPorts.includes(port));
}

/** Why a service gets no role; null: it gets one. */
export function leftOut(service: StackService, all: readonly StackService[]): LeftOut | null {
  const { name, given, image, words, published, health, restart, count } = service;
  const known = (why: string): LeftOut => ({ why, isGuess: false });
  if (count === 0) return known('has no replicas');
  if (all.some((other) => other.given.depends_on?.[name]?.condition === 'service_completed_successfully'))
    return known('runs once');
  if ((given.network_mode ?? 'bridge') !== 'bridge') return known('has no network of its own');
  if (name === clientsSender) return known('has the name that Ballotproof gives its clients');
  if (tools.test(image) || tools.test(name)) return { why: 'is a tool beside the system', isGuess: true };
  // A server may migrate before it starts.
  const lastCommand =
    words
      .join(' ')
      .trim()
      .split(/&&|[;\n]/)
      .at(-1) ?? '';
  const mayEnd = restart?.after !== 'any' && published.length === 0 && health === '';
  return mayEnd && (jobNames.test(name) || jobCommands.test(lastCommand)) ? { why: 'runs once', isGuess: true } : null;
}

/** Matches a name that has one of the words as a whole part. */
function anyOf(words: string): RegExp {
  return new RegExp(`(?<![a-z])(?:${words.split(/\s+/).join('|')})(?![a-z])`, 'i');
}

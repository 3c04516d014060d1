import type { Settings } from '#definitions';
import type { ClusterNode } from '#interfaces';

/** The same in each container. */
export const ports = { server: 6379, sentinel: 26_379 } as const;

/** The sentinels' name for the primary. */
export const primaryName = 'main';

/** Sentinels poll the replicas every 10 s, and promote none that they have not seen for 5 s. No line of their file changes that. */
export const pollOften = ['sentinel', 'debug', 'info-period', '1000'] as const;

/** The port at which a client reaches the server or the sentinel of a node. */
export function clientPort({ port, namedPorts }: ClusterNode, name: keyof typeof ports): number {
  return (port === undefined ? undefined : namedPorts?.[name]) ?? ports[name];
}

/** The lines of a server's file that do not depend on where it runs. `first`: the host and the port of the first primary. */
export function serverLines({ index }: ClusterNode, { appendonly }: Settings, first: string): readonly string[] {
  return [
    `appendonly ${appendonly}`,
    'appendfsync always',
    'repl-diskless-sync-delay 0',
    ...(index === 0 ? [] : [`replicaof ${first}`]),
  ];
}

/** The same for a sentinel. */
export function sentinelLines({ all }: ClusterNode, settings: Settings, first: string): readonly string[] {
  return [
    `sentinel monitor ${primaryName} ${first} ${Math.floor(all.length / 2) + 1}`,
    `sentinel down-after-milliseconds ${primaryName} ${settings['down-after-milliseconds']}`,
    `sentinel failover-timeout ${primaryName} 6000`,
  ];
}

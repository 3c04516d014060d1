import type { ClusterNode } from '#ports';
import { DefiniteFailure } from '../definition/definition.ts';

/**
 * The port of a node for clients: that of a process of this machine, else `port` of the definition, else the first that its container
 * publishes.
 * @throws DefiniteFailure
 */
export function clientPort(port: number | null, at: Pick<ClusterNode, 'name' | 'port' | 'ports'>): number {
  const { name, ports } = at;
  const found = at.port ?? port ?? ports?.[0];
  if (found !== undefined) return found;
  throw new DefiniteFailure(
    `the container of ${name} publishes no port; specify it in the definition, such as "port: 8080"`,
  );
}

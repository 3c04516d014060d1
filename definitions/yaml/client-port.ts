import type { ClusterNode } from '#interfaces';
import { DefiniteFailure } from '../definition.ts';

/**
 * The client port of a node: the port of its local process, else `port` of the definition, else the first published port of its container.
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

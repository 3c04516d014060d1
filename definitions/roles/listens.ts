import { errorMessage } from '#foundation';
import type { ClusterNode } from '#interfaces';
import type { RoleDefinition } from '../definition.ts';
import { connected, proxyHoldMs } from '../yaml/connected.ts';

/**
 * The `ready` of a role that has no clients and no such key: one of its ports takes a connection. A role without a port is ready as soon as
 * it runs.
 */
export async function listens(at: ClusterNode, port: RoleDefinition['port']): Promise<'listening'> {
  if (port === 'none') return 'listening';
  const ports = [at.port ?? port ?? [], Object.values(at.namedPorts ?? {}), at.ports ?? []].flat();
  try {
    await Promise.any([...new Set(ports)].map((each) => connected(at.address, each, proxyHoldMs)));
  } catch (error) {
    const [why = 'it has no known port'] = (error as AggregateError).errors as readonly unknown[];
    throw new Error(
      `it has to listen for TCP on {port} or on a named port, unless its role has "port: none": ${errorMessage(why)}`,
      { cause: error },
    );
  }
  return 'listening';
}

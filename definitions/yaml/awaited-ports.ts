import { orElse } from '#foundation';
import type { ClusterNode } from '#interfaces';
import type { SystemDefinition } from '../definition.ts';
import { clientPort } from './client-port.ts';
import { connected } from './connected.ts';
import type { YamlSource } from './node-fields.ts';
import { isRequestLine } from './request-line.ts';
import { textsIn } from './template.ts';
import { portsIn, portsOfNodes, type UsedPort } from './used-ports.ts';

/** Rejects unless a node listens. `holdMs`: as in `connected`. */
export type PortCheck = (at: ClusterNode, holdMs?: number) => Promise<void>;

/** Tries the client port. If no text uses that, one of the named ports is enough: those of the client program, else those of the node. */
export function portCheck(source: YamlSource): PortCheck {
  const { keys } = source;
  const ofClient = portsIn(keys.client, keys);
  const byRole = new Map<string | undefined, readonly UsedPort[]>();
  const portsOf = (at: ClusterNode): readonly number[] => {
    const ofNode = byRole.get(at.role) ?? portsOfNodes(source, at.role);
    byRole.set(at.role, ofNode);
    const main = (): number => clientPort(keys.port ?? null, at);
    const named = (ofClient.length > 0 ? ofClient : ofNode).flatMap(({ name }) => at.namedPorts?.[name] ?? []);
    const isUsed = [...ofClient, ...ofNode].some(({ name }) => name === '');
    if (isUsed || (named.length === 0 && (keys.client === undefined || at.port === undefined))) return [main()];
    // An image may listen on `port` without being told, but a process cannot know its own.
    return [...new Set([...(at.port === undefined ? orElse(() => [main()], []) : []), ...named])];
  };
  return async (at, holdMs) => {
    const ports = portsOf(at);
    for (const port of ports) {
      try {
        return await connected(at.address, port, holdMs);
      } catch (error) {
        if (port === ports.at(-1)) throw error;
      }
    }
  };
}

/** HTTP requests and bundled clients go to the client port without naming it. */
export function usedPorts(source: YamlSource): NonNullable<SystemDefinition['usedPorts']> {
  const { keys } = source;
  return (role) => {
    const ofProgram = portsIn(keys.client, keys).map(({ name }) => name);
    const usesClientPort = ofProgram.length === 0 || textsIn(keys).some(isRequestLine);
    return {
      byClients: usesClientPort ? ['', ...ofProgram] : ofProgram,
      byNodes: portsOfNodes(source, role).map(({ name }) => name),
    };
  };
}

/** The default of the key `port`: the named port of the client program, if no text uses the client port. */
export function portOfProgram(source: YamlSource): number | undefined {
  const { keys } = source;
  const ofClient = portsIn(keys.client, keys);
  const isUsed = [...ofClient, ...portsOfNodes(source)].some(({ name }) => name === '');
  return isUsed ? undefined : keys.ports?.[ofClient[0]?.name ?? ''];
}

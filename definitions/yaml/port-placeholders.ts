import type { ClusterNode } from '#interfaces';
import type { DefinitionData } from '../schema/key-types.ts';
import { eachName, listed, type PlaceholderValue } from './template.ts';

type Placeholder = Exclude<PlaceholderValue, string>;

/** The placeholders for the named ports of a definition, such as `port:raft`. */
export function portPlaceholders({ ports = {} }: DefinitionData): readonly string[] {
  return Object.keys(ports).flatMap((name) => [`port:${name}`, `address:${name}`]);
}

/** What the placeholders of a node mean without the name of a port. `hosts`: the text for `@` by node; `form`: the default one. */
export type Places = Readonly<{ port: string; hosts: Readonly<Record<string, string>>; form: string }>;

/**
 * The values of {address}, {port}, {nodes} and {peers}. Each may name a port: {port:raft}, {peers:raft}, {nodes:raft:#=http://@}. Then `@`
 * is the `host:port` in `advertised`, and `#` is the name of the node.
 */
export function placeValues(
  at: ClusterNode,
  { port, hosts, form: usual }: Places,
): Readonly<Record<string, Placeholder>> {
  const { name, address, namedPorts = {}, advertised = {} } = at;
  const list =
    (nodes: readonly string[]): Placeholder =>
    (given) => {
      const [portName = '', ...rest] = given?.split(':') ?? [];
      const named = Object.hasOwn(advertised, portName) ? advertised[portName] : undefined;
      if (named === undefined)
        return eachName(
          nodes.map((node) => hosts[node] ?? ''),
          given ?? usual,
        );
      const form = rest.length === 0 ? '@' : rest.join(':');
      return listed(
        nodes.map((node) => form.replaceAll(/[@#]/g, (sign) => (sign === '#' ? node : (named[node] ?? '')))),
        form,
      );
    };
  const nodes = at.all.filter((node) => Object.hasOwn(hosts, node));
  return {
    address: (portName) => (portName === null ? address : (advertised[portName]?.[name] ?? '')),
    port: (portName) => (portName === null ? port : String(namedPorts[portName])),
    nodes: list(nodes),
    peers: list(nodes.filter((node) => node !== name)),
  };
}

/** The same placeholders for a client, with the addresses at which it reaches the nodes. `portOf`: the client port of a node. */
export function clientPlaceValues(
  at: ClusterNode,
  portOf: (node: ClusterNode) => number,
): Readonly<Record<string, Placeholder>> {
  const addresses = (port: (node: ClusterNode) => number | undefined): Readonly<Record<string, string>> =>
    Object.fromEntries((at.cluster ?? [at]).map((node) => [node.name, `${node.address}:${port(node)}`]));
  const names = Object.keys(at.namedPorts ?? {});
  const advertised = Object.fromEntries(names.map((name) => [name, addresses((node) => node.namedPorts?.[name])]));
  // Another node may have no known port yet. That is no error of a client that does not ask for it.
  const hosts = addresses((node) => ((node.port ?? node.ports?.[0]) === undefined ? portOf(at) : portOf(node)));
  return placeValues({ ...at, advertised }, { port: String(portOf(at)), hosts, form: '@' });
}

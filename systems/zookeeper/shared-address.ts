import { listeningPort, writeLines } from '#definitions';
import { scriptQuoted } from '#foundation';
import type { ClusterNode, LocalNode } from '#interfaces';

/**
 * `host:port:port` of a server with `reconfig`. All servers share one list then, so a server listens at the address that the others dial.
 * Between local processes that is the address of a proxy. There the host is a name, which `behindProxies` resolves for each server.
 */
export function sharedAddress(at: ClusterNode, node: string): string {
  const [host, quorumPort] = advertised(at, 'quorum', node);
  return `${hasProxies(at) ? node : host}:${quorumPort}:${advertised(at, 'election', node)[1]}`;
}

/** The same for its clients. A local process gets a new port at each start, so there the number of its quorum port stands in for that. */
export function sharedClientAddress(at: ClusterNode, node: string): string {
  if (hasProxies(at)) return `clients:${advertised(at, 'quorum', node)[1]}`;
  const { address, port } = [at, ...(at.cluster ?? [])].find(({ name }) => name === node) ?? {};
  return port === undefined ? '2181' : `${address}:${port}`;
}

const [ownHost, clientsHost] = ['127.0.0.2', '127.0.0.3'];

/**
 * It ends with the server, which is its parent. In an election, the first message of a server says where to call it back. That has to be its
 * proxy, or the call would bypass each partition.
 */
const relay = `
const net = require('net'), parent = process.ppid;
setInterval(() => process.ppid === parent || process.exit(), 100);
for (const [from, host, port] of process.argv.slice(1).map((route) => route.split(':')))
  net.createServer({ noDelay: true }, (near) => {
    const far = net.connect({ host, port, noDelay: true });
    near.once('data', (first) => first.write(first.toString('latin1').replace('${ownHost}:', '127.0.0.1:'), 'latin1'));
    for (const [one, other] of [[near, far], [far, near]]) one.on('error', () => other.destroy()).pipe(other);
  }).listen(from, '127.0.0.1');`;

/** The shell lines that let a server listen at its shared addresses, and pass the connections of its proxies on to those. */
export function behindProxies(at: LocalNode): readonly string[] {
  if (!hasProxies(at)) return [];
  const hosts = Object.keys(at.advertised?.['quorum'] ?? {}).map(
    (node) => `${node === at.name ? ownHost : at.address} ${node}`,
  );
  const routes = [
    ...['quorum', 'election'].map((port) => `${listeningPort(at, port)}:${ownHost}:${advertised(at, port)[1]}`),
    `${at.port}:${clientsHost}:${advertised(at, 'quorum')[1]}`,
  ];
  return [
    writeLines('hosts', [`${at.address} localhost`, `${clientsHost} clients`, ...hosts]),
    `${scriptQuoted(process.execPath)} -e ${scriptQuoted(relay)} ${routes.join(' ')} &`,
  ];
}

function hasProxies(at: ClusterNode): boolean {
  return advertised(at, 'quorum')[1] !== String(at.namedPorts?.['quorum']);
}

function advertised({ advertised: all, name }: ClusterNode, port: string, node: string = name): readonly string[] {
  return (all?.[port]?.[node] ?? '').split(':');
}

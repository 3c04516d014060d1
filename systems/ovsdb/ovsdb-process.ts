import { advertisedAddress, listeningPort, requireProgram, type Settings } from '#definitions';
import { scriptQuoted } from '#foundation';
import type { LocalNode } from '#interfaces';
import { unpackedProgram } from '../unpacked-program.ts';
import { database, schema } from './register-session.ts';

const proxyProblem =
  'ovsdb-server listens on the address that it advertises, so no proxy fits in; use --environment sim';
const programs = [
  ['/usr/bin/', 'ovsdb-tool', 'openvswitch-common'],
  ['/usr/sbin/', 'ovsdb-server', 'openvswitch-common'],
  ['/usr/bin/', 'socat', 'socat'],
] as const;

/**
 * The shell command that runs a node as a local process. The first node founds the cluster, and the others join it. The control socket of
 * the server is a unix socket, so socat offers it on a port.
 */
export function ovsdbProcess(at: LocalNode, { version = '', cluster }: Settings): string {
  const [tool, server, socat] = programs.map(([folder, name]) =>
    version === '' ? name : unpackedProgram(folder + name),
  );
  const own = advertisedAddress(at, 'raft');
  const others = at.all.filter((node) => node !== at.name).map((node) => `tcp:${advertisedAddress(at, 'raft', node)}`);
  const create =
    at.index === 0 && cluster !== 'existing'
      ? `echo ${scriptQuoted(schema)} >schema.json && ${tool} create-cluster db schema.json tcp:${own}`
      : `${tool} join-cluster db ${database} tcp:${own} ${others.join(' ')}`;
  return [
    ...(own === `${at.address}:${listeningPort(at, 'raft')}` ? [] : [`echo ${scriptQuoted(proxyProblem)}; exit 127`]),
    ...(version === '' ? programs.map(([, name, from]) => requireProgram(name, `the Debian package ${from}`)) : []),
    `cd ${scriptQuoted(at.data)} || exit`,
    `[ -e db ] || { ${create}; } || exit`,
    `${socat} TCP-LISTEN:${listeningPort(at, 'control')},bind=${at.address},reuseaddr,fork UNIX-CONNECT:control 2>/dev/null &`,
    `exec ${server} db --remote=ptcp:${at.port}:${at.address} --unixctl="$PWD/control"`,
  ].join('\n');
}

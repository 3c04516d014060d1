import { readdirSync, readlinkSync } from 'node:fs';
import { fileTextOrNull, orElse } from '#foundation';
import type { Link } from '#nemesis';

/** A TCP connection in /proc/net/tcp that is established: its local and remote address, and the inode of its socket. */
const established = /^\s*\d+: \w*(\w{8}:\w{4}) \w*(\w{8}:\w{4}) 01 (?:\S+\s+){5}(\d+)/gm;

/** The pairs of nodes, in both directions, whose processes have a TCP connection with each other. No proxy can cut it. */
export function directConnections(pidsByNode: ReadonlyMap<string, readonly number[]>): readonly Link[] {
  const owners = new Map(
    [...pidsByNode].flatMap(([node, pids]) => pids.flatMap(socketsOf).map((inode) => [inode, node] as const)),
  );
  const ends = new Map(
    establishedConnections().map(({ local, remote, inode }) => [`${local} ${remote}`, owners.get(inode)]),
  );
  return [...ends].flatMap(([addresses, from]) => {
    const to = ends.get(addresses.split(' ').toReversed().join(' '));
    return from === undefined || to === undefined || from === to ? [] : [{ from, to }];
  });
}

/** The ends of all TCP connections on this machine. An address is hexadecimal: `0100007F:1F90`. */
export function establishedConnections(): readonly Readonly<Record<'local' | 'remote' | 'inode', string>>[] {
  const tables = ['tcp', 'tcp6'].map((name) => fileTextOrNull(`/proc/net/${name}`) ?? '').join('\n');
  return Array.from(tables.matchAll(established), ([, local = '', remote = '', inode = '']) => ({
    local,
    remote,
    inode,
  }));
}

/** The inodes of the sockets of a process; none if it has ended. */
function socketsOf(pid: number): readonly string[] {
  const folder = `/proc/${pid}/fd`;
  return orElse(() => readdirSync(folder), []).flatMap(
    (name) => /^socket:\[(\d+)\]$/.exec(orElse(() => readlinkSync(`${folder}/${name}`), ''))?.[1] ?? [],
  );
}

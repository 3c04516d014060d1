import { fileTextOrNull } from '#foundation';
import { openPaths } from '../node-processes.ts';

/** A row of /proc/net/tcp in the state LISTEN, with its address, its port and its inode. */
const listener = /^ *\d+: (\w+):(\w+) \S+ 0A(?: +\S+){5} +(\d+)/gm;

/** All addresses, or 127.0.0.1 in IPv4 or IPv6. */
const local = /^(0+|(0+FFFF0+)?0100007F)$/;

/** The TCP ports on which these processes listen at 127.0.0.1. Null: /proc does not say, as for the processes of another user. `network`: as in `listeners`. */
export function listeningPorts(pids: readonly number[], network?: number): readonly number[] | null {
  const paths = pids.map((pid) => [...openPaths(pid).values()]);
  const all = listeners(network);
  if (all === null || paths.some((own) => own.every((path) => path === ''))) return null;
  const open = new Set(paths.flat());
  return all.filter(({ path, isLocal }) => isLocal && open.has(path)).map(({ port }) => port);
}

/** `path`: as in /proc/PID/fd. `isLocal`: it can be reached at 127.0.0.1. */
export type Listener = Readonly<{ path: string; port: number; isLocal: boolean }>;

/** All TCP servers of this machine, or of the network of a process; null: /proc does not say. It takes many milliseconds. */
export function listeners(network: number | 'self' = 'self'): readonly Listener[] | null {
  const four = fileTextOrNull(`/proc/${network}/net/tcp`);
  if (four === null) return null;
  const rows = `${four}${fileTextOrNull(`/proc/${network}/net/tcp6`) ?? ''}`.matchAll(listener);
  return Array.from(rows, ([, address = '', port = '', inode]) => ({
    path: `socket:[${inode}]`,
    port: Number.parseInt(port, 16),
    isLocal: local.test(address),
  }));
}

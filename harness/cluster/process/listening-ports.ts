import { fileTextOrNull } from '#foundation';
import { openPaths } from '../node-processes.ts';

/** A row of /proc/net/tcp in the state LISTEN, with its port and its inode. */
const listener = /^ *\d+: \w+:(\w+) \S+ 0A(?: +\S+){5} +(\d+)/gm;

/** The TCP ports on which these processes listen. Null: /proc does not say, as for the processes of another user. */
export function listeningPorts(pids: readonly number[]): readonly number[] | null {
  const paths = pids.map((pid) => [...openPaths(pid).values()]);
  const four = fileTextOrNull('/proc/net/tcp');
  if (four === null || paths.some((own) => own.every((path) => path === ''))) return null;
  const open = new Set(paths.flat());
  const rows = [...`${four}${fileTextOrNull('/proc/net/tcp6') ?? ''}`.matchAll(listener)];
  return rows.flatMap(([, port = '', inode]) => (open.has(`socket:[${inode}]`) ? Number.parseInt(port, 16) : []));
}

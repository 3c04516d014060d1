import { fileTextOrNull } from '#foundation';
import { openPaths } from '../node-processes.ts';

/** A row of /proc/net/tcp in the state LISTEN, with its address, its port and its inode. */
const listener = /^ *\d+: (\w+):(\w+) \S+ 0A(?: +\S+){5} +(\d+)/gm;

/** All addresses, or 127.0.0.1 in IPv4 or IPv6. */
const local = /^(0+|(0+FFFF0+)?0100007F)$/;

/** The TCP ports on which these processes listen at 127.0.0.1, or at any address. Null: /proc does not say, as for the processes of another user. */
export function listeningPorts(pids: readonly number[], at: 'local' | 'any' = 'local'): readonly number[] | null {
  const paths = pids.map((pid) => [...openPaths(pid).values()]);
  const four = fileTextOrNull('/proc/net/tcp');
  if (four === null || paths.some((own) => own.every((path) => path === ''))) return null;
  const open = new Set(paths.flat());
  const rows = [...`${four}${fileTextOrNull('/proc/net/tcp6') ?? ''}`.matchAll(listener)];
  return rows.flatMap(([, address = '', port = '', inode]) =>
    open.has(`socket:[${inode}]`) && (at === 'any' || local.test(address)) ? Number.parseInt(port, 16) : [],
  );
}

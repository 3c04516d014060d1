import { descriptors, procText } from './procfs.ts';

const listening = '0A';

/** Those of a node's processes that listen on a TCP port, or hold a connection to such a port. A shell or a helper beside them does not. */
export function serverPids(pids: readonly number[]): readonly number[] {
  const [first] = pids;
  if (first === undefined) return [];
  const table = procText(first, 'net/tcp') + procText(first, 'net/tcp6');
  const sockets = Array.from(table.matchAll(/^ *\d+: \w+:(\w+) \S+ (\w+)(?: +\S+){5} +([1-9]\d*)/gm));
  const ports = new Set(sockets.filter(([, , state]) => state === listening).map(([, port]) => port));
  const served = new Set(sockets.filter(([, port]) => ports.has(port)).map(([, , , inode]) => `socket:[${inode}]`));
  return pids.filter((pid) => [...descriptors(pid).values()].some((target) => served.has(target)));
}

import { existsSync, readlinkSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { fileTextOrNull, orElse, readProcessStat, sum } from '#foundation';
import type { CostReading } from '#simulator';
import { numbersIn, withDescendants } from '../injectors/with-descendants.ts';
import { openPaths } from '../node-processes.ts';

/** The accepted sockets of each network namespace, so that one step reads each table once. */
export type SocketTables = Map<string, Promise<ReadonlySet<string> | null>>;

const listening = '0A';

/**
 * What /proc says about these processes and their descendants: the levels, and the totals of the counts. Null: it does not say.
 * Clients and peers look alike from outside, so `openFiles` leaves out all accepted connections. `dials` are those of the whole network
 * namespace, and are known only if the node has its own.
 */
export async function processCosts(
  roots: readonly number[],
  tables: SocketTables,
): Promise<readonly Pick<CostReading, 'kind' | 'value'>[]> {
  const pids = descendantsOf(roots).filter((pid) => (readProcessStat(pid)?.state ?? 'Z') !== 'Z');
  const [first] = pids;
  if (first === undefined) return [];
  const total = (read: (pid: number) => number): number | null => knownOrNull(sum(pids.map(read)));
  const network = networkOf(first);
  const hasOwnNetwork = network !== null && network !== networkOf(process.pid);
  return [
    { kind: 'memory', value: total((pid) => 1024 * numberIn(`/proc/${pid}/status`, 'RssAnon')) },
    { kind: 'bytesWritten', value: total((pid) => numberIn(`/proc/${pid}/io`, 'write_bytes')) },
    ...(hasOwnNetwork ? [{ kind: 'dials', value: activeOpens(first) } as const] : []),
    { kind: 'openFiles', value: network === null ? null : await openFiles(pids, network, tables) },
  ];
}

/** The lists of children spare a search through all processes of the machine, but not every kernel has them. */
function descendantsOf(roots: readonly number[]): readonly number[] {
  if (roots.length > 0 && !existsSync('/proc/thread-self/children')) return withDescendants(roots);
  const found = new Set(roots);
  for (const pid of found) {
    const lists = numbersIn(`/proc/${pid}/task`).map((tid) => fileTextOrNull(`/proc/${pid}/task/${tid}/children`));
    for (const child of lists.join(' ').match(/\d+/g) ?? []) found.add(Number(child));
  }
  return [...found];
}

/** Only a file that is open before and after the reading of the table counts, because the table may lack a short connection. */
async function openFiles(pids: readonly number[], network: string, tables: SocketTables): Promise<number | null> {
  const before = pids.map(openPaths);
  const table = tables.get(network) ?? acceptedSockets(`/proc/${pids[0]}/net`);
  tables.set(network, table);
  const accepted = await table;
  if (accepted === null || pids.some((pid) => networkOf(pid) === null && existsSync(`/proc/${pid}`))) return null;
  const own = pids.flatMap((pid, at) =>
    [...openPaths(pid)].filter(([number, path]) => before[at]?.get(number) === path && !accepted.has(path)),
  );
  return own.length === 0 ? null : own.length;
}

/** The connections whose own port has a listener, in the form of the links in /proc/PID/fd. */
async function acceptedSockets(folder: string): Promise<ReadonlySet<string> | null> {
  const read = (name: string): Promise<string | null> => readFile(`${folder}/${name}`, 'latin1').catch(() => null);
  const [four, six] = await Promise.all([read('tcp'), read('tcp6')]);
  if (four === null) return null;
  const rows = Array.from(
    `${four}${six ?? ''}`.matchAll(/^ *\d+: \w+:(\w+) \S+ (\w+)(?: +\S+){5} +(\d+)/gm),
    ([, port, state, inode]) => ({ port, state, inode }),
  );
  const ports = new Set(rows.filter(({ state }) => state === listening).map(({ port }) => port));
  const accepted = rows.filter(({ port, state }) => state !== listening && ports.has(port));
  return new Set(accepted.map(({ inode }) => `socket:[${inode}]`));
}

function activeOpens(pid: number): number | null {
  const [names, values] = (fileTextOrNull(`/proc/${pid}/net/snmp`)?.match(/^Tcp:.*/gm) ?? []).map((l) => l.split(' '));
  return knownOrNull(Number(values?.[names?.indexOf('ActiveOpens') ?? -1]));
}

/** Null: the process has ended, or belongs to another user. */
function networkOf(pid: number): string | null {
  return orElse(() => readlinkSync(`/proc/${pid}/ns/net`), null);
}

/** NaN: it cannot be read. */
function numberIn(path: string, name: string): number {
  return Number(new RegExp(String.raw`^${name}:\s+(\d+)`, 'm').exec(fileTextOrNull(path) ?? '')?.[1]);
}

function knownOrNull(value: number): number | null {
  return Number.isNaN(value) ? null : value;
}

import { readFile } from 'node:fs/promises';
import { setImmediate } from 'node:timers/promises';
import { fileTextOrNull } from '#foundation';
import { nodeProcesses, openPaths } from '../node-processes.ts';
import { type OutsideConnection, OutsideConnections, ownAddresses } from '../outside-connections.ts';
import type { OutsideDial, OutsideDials } from '../outside-watch.ts';
import type { ProcessDriver } from './process-driver.ts';
import { signalProcess } from './spawn-node.ts';

type WatchedNode = Pick<ProcessDriver, 'node' | 'processes' | 'pids'>;

/** The connections that this machine has opened, and those of them that it has neither accepted nor refused itself. NaN: unknown. */
type TcpCounts = Readonly<{ opened: number; away: number }>;

/** The time that one look may spend on a table. A reading takes about 5 ms. */
const chaseMs = 100;
/** A connection that comes in from elsewhere can hide one that goes out in the counts, so the tables are read this often anyway. */
const readEveryMs = 2000;

/** The dials of local processes. They share their network with all programs of the machine, so only a socket that is still open has an owner. */
export class ProcessDials implements OutsideDials {
  readonly everyMs = 200;
  readonly #nodes: readonly WatchedNode[];
  readonly #connections = new OutsideConnections(ownAddresses());
  /** The `ends` of the connections at the last look, by table. */
  readonly #known = new Map<string, ReadonlySet<string>>();
  #counts: TcpCounts = tcpCounts(fileTextOrNull('/proc/net/snmp') ?? '');
  /** The count of opened connections at the last reading of the tables, and its time. */
  #read = { opened: this.#counts.opened, atMs: Number.NEGATIVE_INFINITY };

  constructor(nodes: readonly WatchedNode[]) {
    this.#nodes = nodes;
  }

  async find({ isRoutine }: Readonly<{ isRoutine: boolean }>): Promise<OutsideDial | undefined> {
    const before = this.#counts;
    this.#counts = tcpCounts(await table('snmp'));
    const { opened, away } = this.#counts;
    const isCovered = isRoutine && away === before.away && performance.now() - this.#read.atMs < readEveryMs;
    if (opened === this.#read.opened || isCovered) return undefined;
    this.#read = { opened, atMs: performance.now() };
    const missed = away - before.away || 0;
    return (await this.#findIn('tcp', missed)) ?? this.#findIn('tcp6', missed);
  }

  async halt(): Promise<void> {
    for (const pid of this.#nodes.flatMap((node) => node.pids())) signalProcess(pid, 'SIGKILL');
  }

  /** Whoever has made `missed` connections since the last look may go on, so each of them earns one more try to see one open. */
  async #findIn(name: string, missed: number): Promise<OutsideDial | undefined> {
    const all = this.#connections.in(await table(name));
    const known = this.#known.get(name);
    this.#known.set(name, new Set(all.map(({ ends }) => ends)));
    const fresh = all.filter(({ ends }) => known?.has(ends) !== true);
    const tries = Math.max(fresh.length, missed);
    if (tries === 0) return undefined;
    const pids = await Promise.all(this.#nodes.map(async (one) => [one.node, await nodeProcesses(one)] as const));
    const owners = new Map<string, string>();
    const noteOwners = (): void => {
      for (const [node, own] of pids) for (const pid of own) openPaths(pid).forEach((path) => owners.set(path, node));
    };
    noteOwners();
    let found = ownedIn(fresh, owners);
    const endMs = performance.now() + chaseMs;
    for (let left = tries; found === undefined && left > 0 && performance.now() < endMs; left -= 1)
      found = ownedIn(this.#connections.in(await whileRepeating(noteOwners, table(name))), owners);
    return found;
  }
}

/** `owners`: the node of each path in /proc/PID/fd. */
function ownedIn(all: readonly OutsideConnection[], owners: ReadonlyMap<string, string>): OutsideDial | undefined {
  return all.flatMap(({ inode, target }) => {
    const service = owners.get(`socket:[${inode}]`);
    return service === undefined ? [] : { service, target };
  })[0];
}

/** A connection may be shorter than one reading of a table, so its owner has to be sought at the same time. */
async function whileRepeating(act: () => void, reading: Promise<string>): Promise<string> {
  for (;;) {
    act();
    const text = await Promise.race([reading, setImmediate(null)]);
    if (text !== null) return text;
  }
}

/** ActiveOpens, PassiveOpens and AttemptFails follow the first four counters of TCP. */
function tcpCounts(snmp: string): TcpCounts {
  const [, opened, accepted, failed] = /^Tcp:(?: -?\d+){4} (\d+) (\d+) (\d+)/m.exec(snmp) ?? [];
  return { opened: Number(opened), away: Number(opened) - Number(accepted) - Number(failed) };
}

function table(name: string): Promise<string> {
  return readFile(`/proc/net/${name}`, 'latin1').catch(() => '');
}

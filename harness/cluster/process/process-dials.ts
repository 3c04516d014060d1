import { readFile } from 'node:fs/promises';
import type { NodeDriver } from '../drivers.ts';
import { nodeProcesses, openPaths } from '../node-processes.ts';
import { type OutsideConnection, OutsideConnections, ownAddresses } from '../outside-connections.ts';
import type { OutsideDial, OutsideDials } from '../outside-watch.ts';

type WatchedNode = Pick<NodeDriver, 'node' | 'processes'>;

/** The dials of local processes. They share their network with all programs of the machine, so only a socket that is still open has an owner. */
export class ProcessDials implements OutsideDials {
  /** A reading of the tables takes about 10 ms of a processor. */
  readonly everyMs = 200;
  readonly #nodes: readonly WatchedNode[];
  readonly #connections = new OutsideConnections(ownAddresses());
  /** The inodes of the sockets that belong to other programs. */
  readonly #foreign = new Set(['0']);
  #pids: ReadonlyMap<string, readonly number[]> = new Map();
  #openedCount: string | undefined;

  constructor(nodes: readonly WatchedNode[]) {
    this.#nodes = nodes;
  }

  async find(): Promise<OutsideDial | undefined> {
    // ActiveOpens is the fifth counter of TCP.
    const [, count] = /^Tcp:(?: -?\d+){4} (\d+)/m.exec(await table('snmp')) ?? [];
    if (count !== undefined && count === this.#openedCount) return undefined;
    this.#openedCount = count;
    return (await this.#findIn('tcp')) ?? this.#findIn('tcp6');
  }

  /** The search for processes takes longer than a short connection lasts, so those of the last search are tried first. */
  async #findIn(name: string): Promise<OutsideDial | undefined> {
    const all = this.#connections.in(await table(name));
    const fresh = all.filter(({ inode }) => !this.#foreign.has(inode));
    if (fresh.length === 0) return undefined;
    const found = this.#ownedIn(fresh) ?? (await this.#search().then(() => this.#ownedIn(fresh)));
    for (const { inode } of fresh) this.#foreign.add(inode);
    return found;
  }

  async #search(): Promise<void> {
    const pids = this.#nodes.map(async (one) => [one.node, await nodeProcesses(one)] as const);
    this.#pids = new Map(await Promise.all(pids));
  }

  #ownedIn(connections: readonly OutsideConnection[]): OutsideDial | undefined {
    for (const [service, pids] of this.#pids) {
      const open = new Set(pids.flatMap((pid) => [...openPaths(pid).values()]));
      const owned = connections.find(({ inode }) => open.has(`socket:[${inode}]`));
      if (owned !== undefined) return { service, target: owned.target };
    }
    return undefined;
  }
}

function table(name: string): Promise<string> {
  return readFile(`/proc/net/${name}`, 'latin1').catch(() => '');
}

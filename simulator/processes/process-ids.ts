import { openSync, writeSync } from 'node:fs';
import type { Host } from '../machine/host.ts';

/** The limit of a kernel is at least 32768. */
const ranges = { nodes: [1000, 24_000], clients: [24_000, 32_000] } as const;

/** Chooses the ids of new threads. Nodes and clients have separate ranges, so that the ids in the logs do not depend on the clients. */
export class ProcessIds {
  readonly #lastId = openSync('/proc/sys/kernel/ns_last_pid', 'w');
  readonly #last = { nodes: ranges.nodes[0] as number, clients: ranges.clients[0] as number };

  /** Call it before a thread or process is made. The kernel then takes the next free id. */
  prepare({ isNode }: Host): void {
    writeSync(this.#lastId, String(this.#last[isNode ? 'nodes' : 'clients']), 0);
  }

  /** Goes on to the next round id of the clients. */
  skipClients(): void {
    this.#last.clients += 100 - (this.#last.clients % 100);
  }

  taken({ isNode }: Host, id: number): void {
    const kind = isNode ? 'nodes' : 'clients';
    const [from, to] = ranges[kind];
    this.#last[kind] = id < to ? id : from;
  }
}

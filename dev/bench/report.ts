import { textTableRow } from '#foundation';
import type { Measurement } from './node-benchmark.ts';

const columns = ['system', 'nodes', 'quorums', 'clients', 'writes/s', 'p50 ms', 'p99 ms', '/ disk', '/ etcd', 'failed'];
const widths = [20, 5, 7, 7, 8, 7, 7, 6, 6, 6];

/** Formats measurements as table rows. Ratios refer to earlier rows of the same table. */
export class Report {
  #diskPerSecond: number | null = null;
  readonly #etcdPerSecond = new Map<number | null, number>();

  heading(): string {
    return textTableRow(widths, columns);
  }

  line({ system, nodes, quorums, clients, throughput }: Measurement): string {
    const { perSecond, p50Ms, p99Ms, failed } = throughput;
    if (clients === null) this.#diskPerSecond = perSecond;
    if (system === 'etcd') this.#etcdPerSecond.set(clients, perSecond);
    return textTableRow(widths, [
      system,
      String(nodes),
      quorums,
      clients === null ? '' : String(clients),
      perSecond.toFixed(0),
      p50Ms.toFixed(2),
      p99Ms.toFixed(2),
      ratio(perSecond, this.#diskPerSecond),
      ratio(perSecond, this.#etcdPerSecond.get(clients)),
      failed === 0 ? '' : String(failed),
    ]);
  }
}

function ratio(value: number, to: number | null | undefined): string {
  return typeof to === 'number' && to > 0 ? (value / to).toFixed(2) : '';
}

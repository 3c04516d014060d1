import { LeaderSpans } from '#harness/stored';
import type { Cluster, StatusReport } from '#interfaces';
import type { RunObserver } from '../run-execution.ts';

const askTimeoutMs = 500;

/** Queries the status of the nodes, reports it and collects alarms and leaders. */
export class ClusterWatch {
  readonly leaders: LeaderSpans = new LeaderSpans();
  readonly #cluster: Pick<Cluster, 'nodes' | 'membership' | 'status' | 'clock'>;
  readonly #observe: RunObserver;
  readonly #alarms = new Map<string, Readonly<{ node: string; message: string; atMs?: number }>>();

  constructor(cluster: Pick<Cluster, 'nodes' | 'membership' | 'status' | 'clock'>, observe: RunObserver) {
    this.#cluster = cluster;
    this.#observe = observe;
  }

  /** Queries every node once. */
  async look(): Promise<void> {
    const { nodes, membership } = this.#cluster;
    const answers = await Promise.all(
      [...(membership?.present ?? nodes)].map((node) => this.#cluster.status(node, askTimeoutMs)),
    );
    const reports: readonly StatusReport[] = answers.filter((report) => report !== null);
    for (const { node, alarms, alarmsAtMs } of reports) {
      for (const message of alarms) {
        const atMs = alarmsAtMs?.[message];
        this.#alarms.set(`${node} ${message}`, { node, message, ...(atMs !== undefined && { atMs }) });
      }
    }
    this.leaders.take(reports, Math.round(this.#cluster.clock.nowNs() / 1e6));
    this.#observe({ kind: 'status', reports });
  }

  /** Takes the answer to a question that somebody else has asked. */
  overhear(report: StatusReport): void {
    if (!report.leads) return;
    this.leaders.take([report], Math.round(this.#cluster.clock.nowNs() / 1e6));
    this.#observe({ kind: 'status', reports: [report] });
  }

  /** All distinct alarms. */
  alarms(): readonly Readonly<{ node: string; message: string; atMs?: number }>[] {
    return [...this.#alarms.values()];
  }
}

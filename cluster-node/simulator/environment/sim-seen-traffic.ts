import type { NodeOptions } from '#cluster-node';
import { TrafficCollector, trafficText } from '#cluster-node/system';
import type { SimEvent } from '../cluster/sim-event.ts';

/** The traffic of this time is written at once. It is a whole number of time slots. */
const spanMs = 10_000;

/** Records what each simulated node sees, for the judge. It uses neither the clients nor the fault injector of the run. */
export class SimTraffic {
  readonly #nodes: readonly string[];
  readonly #write: (node: string, lines: string) => void;
  readonly #usualMs: number;
  #collectors: readonly TrafficCollector[];
  /** Empty once it is written. */
  #started: Partial<Pick<NodeOptions, 'quorums' | 'settings'>>;
  #span = 0;

  /** `started`: the options that the nodes are started with. `usualMs`: the maximum delay on a good link. */
  constructor(
    nodes: readonly string[],
    started: Pick<NodeOptions, 'quorums' | 'settings'>,
    usualMs: number,
    write: (node: string, lines: string) => void,
  ) {
    this.#write = write;
    this.#usualMs = usualMs;
    this.#nodes = nodes;
    this.#started = { quorums: started.quorums, settings: started.settings };
    this.#collectors = nodes.map(() => new TrafficCollector());
  }

  take(event: SimEvent, atMs: number): void {
    const span = Math.floor(atMs / spanMs);
    if (span !== this.#span) this.flush();
    this.#span = span;
    const { kind } = event;
    if (kind === 'asked') this.#collectors[event.node]?.asked(atMs, event.value);
    else if (kind === 'answered') this.#collectors[event.node]?.answered(atMs, event.value, event.outcome);
    else if (kind === 'delivered') {
      const from = this.#nodes[event.from] ?? '';
      this.#collectors[event.to]?.heard(atMs, from);
      this.#collectors[event.to]?.underWay(atMs, from, atMs - event.sentAtMs > this.#usualMs);
    } else if (kind === 'missed') {
      if (event.why !== 'cut') this.#collectors[event.to]?.underWay(atMs, this.#nodes[event.from] ?? '', true);
    } else if (kind === 'stepped') this.#collectors[event.node]?.active(atMs);
  }

  /** Writes the traffic since the last call. */
  flush(): void {
    for (const [index, collector] of this.#collectors.entries())
      this.#write(
        this.#nodes[index] ?? '',
        trafficText({ ...this.#started, ...collector.traffic({ hasAnswers: true }) }),
      );
    this.#started = {};
    this.#collectors = this.#nodes.map(() => new TrafficCollector());
  }
}

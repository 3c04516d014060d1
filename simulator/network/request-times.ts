import type { SeenCalls } from '#interfaces';
import { clientsSender } from '#nemesis';
import { MS } from '../linux.ts';
import type { Host } from '../machine/host.ts';

/** A link with more requests forgets the older half. */
const requestsMax = 20_000;

/** Notes when a node gets requests, and from whom. It has no effect on the run. */
export class RequestTimes {
  readonly #byCaller = new Map<string, number[]>();
  #sinceNs = 0;

  /** The requests of all nodes, by a clock that now shows `nowMs`. */
  static of(nodes: readonly Host[], { nowNs, nowMs }: Readonly<{ nowNs: number; nowMs: number }>): SeenCalls {
    const timeOf = (atNs: number): number => nowMs - (nowNs - atNs) / MS;
    return {
      sinceMs: timeOf(Math.max(0, ...nodes.map(({ traffic }) => traffic.requestTimes.#sinceNs))),
      links: nodes.flatMap(({ name: to, traffic }) =>
        Array.from(traffic.requestTimes.#byCaller, ([from, timesNs]) => ({ from, to, timesMs: timesNs.map(timeOf) })),
      ),
    };
  }

  note({ isNode, name, world }: Host): void {
    const caller = isNode ? name : clientsSender;
    const timesNs = this.#byCaller.get(caller) ?? [];
    this.#byCaller.set(caller, timesNs);
    if (timesNs.push(world.agenda.nowNs) > requestsMax)
      this.#sinceNs = Math.max(this.#sinceNs, timesNs.splice(0, requestsMax / 2).at(-1) ?? 0);
  }
}

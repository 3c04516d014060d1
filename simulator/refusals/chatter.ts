import { SECOND } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import type { Thread } from '../processes/thread.ts';
import { Spin } from './spin.ts';

/** The calls that are excused. A thread that never waits makes 10,000 a second. */
const excused = { perSecond: 50_000, perNodeAndSecond: 10_000, perPacketOfClient: 1000 } as const;
const callsMax = 600_000;

/**
 * Finds threads that wake each other for ever, by messages, pipes or locks. Each of them waits, so none is slowed down, and a virtual second takes
 * most of a real minute. It counts the calls of all nodes. Virtual time and the requests of clients excuse calls, so the count of a busy server
 * stays low. It only watches, and it uses no real time, so a run is refused at the same call on each machine.
 */
export class Chatter {
  readonly #perNs: number;
  #calls = 0;
  #lastNs = 0;
  #sinceNs = 0;
  /** The calls of each thread in the second half of the count. */
  readonly #shares = new Map<Thread, number>();

  constructor(nodeCount: number) {
    this.#perNs = (excused.perSecond + nodeCount * excused.perNodeAndSecond) / SECOND;
  }

  /** At each counted call of a node. @throws Refusal at a call of a thread that has a large part in the loop */
  noteCall(thread: Thread): void {
    const { nowNs } = thread.world.agenda;
    this.#calls -= (nowNs - this.#lastNs) * this.#perNs;
    this.#lastNs = nowNs;
    if (this.#calls <= 0) [this.#calls, this.#sinceNs] = [0, nowNs];
    this.#calls += 1;
    if (this.#calls < callsMax / 2) return void (this.#shares.size > 0 && this.#shares.clear());
    const share = (this.#shares.get(thread) ?? 0) + 1;
    this.#shares.set(thread, share);
    if (this.#calls < callsMax || share * this.#shares.size < callsMax / 2) return;
    const seconds = ((nowNs - this.#sinceNs) / SECOND).toFixed(1);
    throw new Spin(
      thread,
      `calls ${thread.callName} in a loop. The nodes made more than ${callsMax} system calls in ${seconds} s of simulated time, far more than their clients asked for. Threads or nodes may pass a message on for ever`,
    );
  }

  /** At each packet. */
  notePacket(from: Host): void {
    if (!from.isNode) this.#calls -= excused.perPacketOfClient;
  }
}

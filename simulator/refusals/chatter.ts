import { MS, SECOND } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import type { Thread } from '../processes/thread.ts';
import { Spin } from './spin.ts';

/** The work that is excused. A call is one unit, and a thread that never waits makes 10,000 a second. */
const excused = { perSecond: 50_000, perNodeAndSecond: 10_000, perPacketOfClient: 1000 } as const;
/** A node that never waits is slowed down, so its calls alone would not show a flood of messages. Longer packets are parts of a transfer. */
const flood = { work: 10, bytesMax: 1400 } as const;
const workMax = 600_000;

/**
 * Finds threads and nodes that wake each other for ever, by messages, pipes or locks, so that a virtual second takes many real ones. It counts the
 * work of all nodes. Virtual time and the requests of clients excuse work, so the count of a busy server stays low. It only watches, and it uses
 * no real time, so a run is refused at the same call on each machine.
 */
export class Chatter {
  readonly #perNs: number;
  #work = 0;
  #lastNs = 0;
  #sinceNs = 0;
  /** When each node last had a thread that never waits. */
  readonly #restlessNs = new Map<Host, number>();
  /** The calls in the second half of the count, of each thread and of all. */
  readonly #shares = new Map<Thread, number>();
  #calls = 0;

  constructor(nodeCount: number) {
    this.#perNs = (excused.perSecond + nodeCount * excused.perNodeAndSecond) / SECOND;
  }

  /** At each counted call of a node. `isRestless`: the thread has long not waited. @throws Refusal at a thread that has a large part in the loop */
  noteCall(thread: Thread, isRestless: boolean): void {
    const { nowNs } = thread.world.agenda;
    if (isRestless) this.#restlessNs.set(thread.host, nowNs);
    this.#work -= (nowNs - this.#lastNs) * this.#perNs;
    this.#lastNs = nowNs;
    if (this.#work <= 0) [this.#work, this.#sinceNs] = [0, nowNs];
    this.#work += 1;
    if (this.#work < workMax / 2) {
      if (this.#calls > 0) this.#shares.clear();
      this.#calls = 0;
      return;
    }
    const share = (this.#shares.get(thread) ?? 0) + 1;
    this.#shares.set(thread, share);
    this.#calls += 1;
    if (this.#work < workMax || share * this.#shares.size < this.#calls) return;
    const seconds = ((nowNs - this.#sinceNs) / SECOND).toFixed(1);
    throw new Spin(
      thread,
      `calls ${thread.callName} in a loop. For ${seconds} s of simulated time, the nodes have worked far more than their clients asked for. Threads or nodes may pass a message on for ever`,
    );
  }

  /** At each packet with data. */
  notePacket(from: Host, sizeBytes: number): void {
    if (!from.isNode) this.#work -= excused.perPacketOfClient;
    else if (sizeBytes <= flood.bytesMax && this.#lastNs - (this.#restlessNs.get(from) ?? -MS) < MS)
      this.#work += flood.work;
  }
}

import { MS, SECOND } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import type { Thread } from '../processes/thread.ts';
import type { MessageLoop } from '../protocol.ts';
import type { World } from '../world.ts';
import { Spin } from './spin.ts';

/** The work that is excused. A call is one unit, and a thread that never waits makes 10,000 a second. */
const excused = { perSecond: 50_000, perNodeAndSecond: 10_000, perPacketOfClient: 1000 } as const;
/** A node that never waits is slowed down, so its calls alone would not show a flood of messages. Longer packets are parts of a transfer. */
const flood = { work: 10, bytesMax: 1400 } as const;
const workMax = 600_000;
/** With so many short packets between the nodes during the count, the loop leads through the network, and a delay slows it. */
const ofNetwork = { packetsMin: 6000, delayNs: 20 * MS } as const;

/**
 * Finds threads and nodes that wake each other for ever, by messages, pipes or locks, so that a virtual second takes many real ones. It counts the
 * work of all nodes. Virtual time and the requests of clients excuse work, so the count of a busy server stays low. It uses no real time, so it
 * steps in at the same call on each machine. A loop between nodes that had started calmly is a finding, and any other loop is refused.
 */
export class Chatter {
  loop: MessageLoop | null = null;
  readonly #perNs: number;
  #work = 0;
  #lastNs = 0;
  #sinceNs = 0;
  /** When each node last had a thread that never waits. */
  readonly #restlessNs = new Map<Host, number>();
  /** The calls in the second half of the count, of each thread and of all. */
  readonly #shares = new Map<Thread, number>();
  #calls = 0;
  /** The short packets to other nodes since the count began, by their senders. */
  readonly #packets = new Map<Host, number>();
  #servingNs = Number.POSITIVE_INFINITY;

  constructor(nodeCount: number) {
    this.#perNs = (excused.perSecond + nodeCount * excused.perNodeAndSecond) / SECOND;
  }

  beginServing(nowNs: number): void {
    this.#servingNs = nowNs;
  }

  /** At each counted call of a node. `isRestless`: the thread has long not waited. @throws Refusal at a thread that has a large part in the loop */
  noteCall(thread: Thread, isRestless: boolean): void {
    const { nowNs } = thread.world.agenda;
    if (isRestless) this.#restlessNs.set(thread.host, nowNs);
    this.#work -= (nowNs - this.#lastNs) * this.#perNs;
    this.#lastNs = nowNs;
    if (this.#work <= 0 && this.#packets.size > 0) this.#packets.clear();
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
    if (this.#brake(thread.world)) return;
    const seconds = ((nowNs - this.#sinceNs) / SECOND).toFixed(1);
    throw new Spin(
      thread,
      `calls ${thread.callName} in a loop. For ${seconds} s of simulated time, the nodes have worked far more than their clients asked for. Threads or nodes may pass a message on for ever`,
    );
  }

  /** At each packet with data. */
  notePacket(from: Host, to: Host, sizeBytes: number): void {
    if (from.isNode && to.isNode && from !== to && sizeBytes <= flood.bytesMax)
      this.#packets.set(from, (this.#packets.get(from) ?? 0) + 1);
    if (!from.isNode) this.#work -= excused.perPacketOfClient;
    else if (sizeBytes <= flood.bytesMax && this.#lastNs - (this.#restlessNs.get(from) ?? -MS) < MS)
      this.#work += flood.work;
  }

  /** Slows the links between the nodes, and cuts them the second time. False: that would not end the loop. */
  #brake({ nodes, network, beganNs, historyNs, threadStacks }: World): boolean {
    const packets = [...this.#packets.values()].reduce((sum, count) => sum + count, 0);
    if (this.#sinceNs <= this.#servingNs || packets < ofNetwork.packetsMin || this.loop?.isCut === true) return false;
    const isCut = this.loop !== null;
    for (const route of nodes.flatMap((from) => nodes.flatMap((to) => (from === to ? [] : network.route(from, to)))))
      if (isCut) route.cut();
      else route.extraNs += ofNetwork.delayNs;
    // The heartbeats of a bystander do not make it a part of the loop.
    const names = nodes
      .filter((node) => (this.#packets.get(node) ?? 0) >= packets / nodes.length / 10)
      .map(({ name }) => name);
    this.loop = {
      nodes: names,
      packets,
      fromMs: (this.#sinceNs - beganNs) / MS,
      toMs: historyNs / MS,
      ...this.loop,
      isCut,
    };
    threadStacks.look(nodes);
    this.#work = 0;
    return true;
  }
}

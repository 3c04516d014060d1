import { type Message, quoted } from './message.ts';

/** A node sees its input within 200 µs of virtual time, and a sleep takes longer than this. */
const reactionNs = 500_000;
const reactionsMax = 40_000;

/**
 * Finds nodes that answer messages with messages for ever, which makes virtual time crawl. It counts reactions: the messages that a node sends
 * right after it got one. Answered requests, messages that a timer has caused, and the passing of time each excuse some of them. The count starts
 * again whenever the network is quiet. So it grows neither with gossip, nor with a flood that ends.
 */
export class MessageLoop {
  readonly #excused: Readonly<{ byAnswer: number; byTimer: number; perSecond: number }>;
  /** When each node last got or sent a message, and whether it got one since its last pause. */
  readonly #nodes = new Map<string, Readonly<{ atNs: number; isReacting: boolean }>>();
  #reactions = 0;
  #onTheirWay = 0;
  #nowNs = 0;
  #sinceNs = 0;

  constructor(nodeCount: number) {
    // A flood crosses each link, and each of its messages may be acknowledged.
    this.#excused = { byAnswer: 200 + 4 * nodeCount ** 2, byTimer: 20 + 4 * nodeCount, perSecond: 1000 };
  }

  /** Call it with the virtual time before each group of messages. */
  advance(nowNs: number): void {
    const passedNs = nowNs - this.#nowNs;
    this.#nowNs = nowNs;
    const isQuiet = this.#onTheirWay === 0 && passedNs > reactionNs;
    this.#excuse(isQuiet ? this.#reactions : (passedNs / 1e9) * this.#excused.perSecond);
  }

  /** Any message has left. `node`: its sender, if that is a node and no client gets it. Returns the cause if the nodes loop. */
  sent(node: string | null, message: Message): string | null {
    this.#onTheirWay += 1;
    if (node === null) return null;
    const last = this.#nodes.get(node);
    const hasPaused = last === undefined || this.#nowNs - last.atNs > reactionNs;
    const isReacting = !hasPaused && last.isReacting;
    this.#nodes.set(node, { atNs: this.#nowNs, isReacting });
    if (isReacting) this.#reactions += 1;
    else this.#excuse(this.#excused.byTimer);
    if (this.#reactions < reactionsMax) return null;
    const seconds = ((this.#nowNs - this.#sinceNs) / 1e9).toFixed(1);
    return `${node} sends messages in a loop, so the test was stopped. The nodes answered more than ${reactionsMax} messages with further ones in ${seconds} s of virtual time, without a pause. The last was ${quoted(message.line)}`;
  }

  /** A message has arrived, or was dropped on its way to `receiver`. */
  arrived(receiver: string): void {
    this.#onTheirWay -= 1;
    this.#nodes.set(receiver, { atNs: this.#nowNs, isReacting: true });
  }

  /** A client has got its answer. */
  answered(): void {
    this.#excuse(this.#excused.byAnswer);
  }

  #excuse(count: number): void {
    this.#reactions = Math.max(0, this.#reactions - count);
    if (this.#reactions === 0) this.#sinceNs = this.#nowNs;
  }
}

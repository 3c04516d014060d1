import type { Message } from '#cluster-node';
import { fractionFor, mixed, streamSeed } from './chance.ts';
import type { SentMessage } from './sent-message.ts';
import type { VirtualTime } from './virtual-time.ts';

/** The behavior of the network; fractions from 0 to 1, delays in milliseconds. */
export type NetworkTiming = Readonly<{
  delayMinMs: number;
  delayMaxMs: number;
  /** This fraction of the messages takes ten times the longest delay. */
  straggling: number;
  lost: number;
  duplicated: number;
  /** Additional delay of every message, also of stragglers. Default: 0. */
  linkDelayMs?: number;
  /** Additional delay per link, indexed by sender (row) and receiver (column); replaces `linkDelayMs`. */
  linkDelaysMs?: readonly (readonly number[])[];
}>;

/** The decision of a rule about one message, which replaces that of the network. */
export type MessageFate =
  /** It is neither lost nor duplicated. */
  | Readonly<{ kind: 'pass' }>
  | Readonly<{ kind: 'drop' }>
  | Readonly<{ kind: 'hold'; untilMs: number }>
  | Readonly<{ kind: 'delay'; byMs: number }>
  | Readonly<{ kind: 'repeat'; afterMs: number }>
  /** `keep` gets a function that delivers the message after a delay. `isCopy`: the message also arrives as usual. */
  | Readonly<{ kind: 'keep'; isCopy: boolean; keep: (deliver: (afterMs: number) => void) => void }>;

/** Why a message was not delivered: its link was cut, the network lost it, or a rule dropped it. */
export type MessageLoss = 'cut' | 'lost' | 'dropped';

/** Receives messages, is informed of lost ones, and may decide about each. Nodes are indices. */
export type NetworkPeer = Readonly<{
  /** Null: the network decides. Absent: it always does. */
  fateOf?: ((from: number, to: number, message: Message) => MessageFate | null) | undefined;
  receive(passage: Passage): void;
  missed(passage: Passage, why: MessageLoss): void;
}>;

/** One message in flight on one link. */
export type Passage = Readonly<{ from: number; to: number; sent: SentMessage; sentAtMs: number }>;

type Link = {
  /** The seed for all random decisions about this link's messages. */
  readonly stream: number;
  /** Indexed by the `place` of the message kind. */
  readonly sentOfKind: number[];
  isCut: boolean;
  passed: number;
};

/** Keys for the random decisions about a message. */
const purpose = { lost: 1, duplicated: 2, delay: 3, straggling: 4, delayOfCopy: 5, stragglingOfCopy: 6 } as const;

/**
 * Carries messages between nodes independently, so they can be reordered. A link may be cut in one direction, which loses
 * the messages in flight on it. The fate of a message depends only on the seed, its link, its kind and the number of
 * earlier messages of that kind on that link.
 */
export class SimNetwork {
  readonly #time: VirtualTime;
  readonly #nodes: number;
  readonly #links: readonly Link[];
  readonly #extraMs: number[];
  readonly #peer: NetworkPeer;
  #timing: NetworkTiming;

  constructor(
    parts: Readonly<{ time: VirtualTime; names: readonly string[]; seed: number; timing: NetworkTiming }>,
    peer: NetworkPeer,
  ) {
    const { names, seed } = parts;
    this.#time = parts.time;
    this.#nodes = names.length;
    this.#timing = parts.timing;
    this.#peer = peer;
    this.#extraMs = names.map(() => 0);
    this.#links = names.flatMap((from) =>
      names.map(
        (to): Link => ({
          stream: streamSeed(seed, 'network', from, to),
          sentOfKind: [],
          isCut: false,
          passed: 0,
        }),
      ),
    );
  }

  send(from: number, to: number, sent: SentMessage): void {
    const link = this.#link(from, to);
    const { kind } = sent;
    const before = link.sentOfKind[kind.place] ?? 0;
    link.sentOfKind[kind.place] = before + 1;
    const passage: Passage = { from, to, sent, sentAtMs: this.#time.nowMs };
    if (link.isCut) return this.#peer.missed(passage, 'cut');
    const stream = mixed(mixed(link.stream, kind.hash), before);
    const fate = this.#peer.fateOf?.(from, to, sent.message) ?? null;
    if (fate !== null) return this.#obey(fate, passage, stream);
    const { lost, duplicated } = this.#timing;
    if (lost > 0 && fractionFor(stream, purpose.lost) < lost) return this.#peer.missed(passage, 'lost');
    this.#carry(passage, this.#delayMs(passage, stream, purpose.delay, purpose.straggling));
    if (duplicated > 0 && fractionFor(stream, purpose.duplicated) < duplicated) {
      this.#carry(passage, this.#delayMs(passage, stream, purpose.delayOfCopy, purpose.stragglingOfCopy));
    }
  }

  cut(from: number, to: number): void {
    this.#link(from, to).isCut = true;
  }

  healLink(from: number, to: number): void {
    this.#link(from, to).isCut = false;
  }

  isCut(from: number, to: number): boolean {
    return this.#link(from, to).isCut;
  }

  /** Adds `extraMs` to the delay of every message that `from` sends from now on; 0 restores the normal delay. */
  slowDown(from: number, extraMs: number): void {
    this.#extraMs[from] = extraMs;
  }

  /** Number of messages that have arrived over a link since the start. */
  passed(from: number, to: number): number {
    return this.#link(from, to).passed;
  }

  /** Restores every link and its speed, and loses and repeats no message from now on. */
  heal(): void {
    for (const link of this.#links) link.isCut = false;
    this.#extraMs.fill(0);
    this.#timing = { ...this.#timing, lost: 0, duplicated: 0, straggling: 0 };
  }

  #obey(fate: MessageFate, passage: Passage, stream: number): void {
    const delayMs = this.#delayMs(passage, stream, purpose.delay, purpose.straggling);
    switch (fate.kind) {
      case 'drop':
        return this.#peer.missed(passage, 'dropped');
      case 'pass':
        return this.#carry(passage, delayMs);
      case 'hold':
        return this.#carry(passage, fate.untilMs > this.#time.nowMs ? fate.untilMs - this.#time.nowMs : delayMs);
      case 'delay':
        return this.#carry(passage, delayMs + fate.byMs);
      case 'repeat':
        this.#carry(passage, delayMs);
        return this.#carry(passage, delayMs + fate.afterMs);
      case 'keep':
        if (fate.isCopy) this.#carry(passage, delayMs);
        return fate.keep((afterMs) => this.#carry(passage, afterMs));
    }
  }

  #carry(passage: Passage, delayMs: number): void {
    this.#time.after(delayMs, () => {
      const link = this.#link(passage.from, passage.to);
      if (link.isCut) return this.#peer.missed(passage, 'cut');
      link.passed += 1;
      this.#peer.receive(passage);
    });
  }

  #delayMs({ from, to }: Passage, stream: number, delay: number, straggling: number): number {
    const timing = this.#timing;
    const delayMs = timing.delayMinMs + fractionFor(stream, delay) * (timing.delayMaxMs - timing.delayMinMs);
    const linkDelayMs = timing.linkDelaysMs?.[from]?.[to] ?? timing.linkDelayMs ?? 0;
    const isStraggler = timing.straggling > 0 && fractionFor(stream, straggling) < timing.straggling;
    return (isStraggler ? delayMs * 10 : delayMs) + (this.#extraMs[from] ?? 0) + linkDelayMs;
  }

  #link(from: number, to: number): Link {
    const link = this.#links[from * this.#nodes + to];
    if (link === undefined) throw new RangeError(`there is no link from node ${from} to node ${to}`);
    return link;
  }
}

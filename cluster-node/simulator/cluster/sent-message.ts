import { encodeFrame, FrameReader, type Message, parseMessage, peerFrameBytesMax } from '#cluster-node';
import { invariant } from '#foundation';
import { mixed, textHash, valueHash } from './chance.ts';

/** The kind of a message: a number from 0, for tables, and a hash of its name. */
export type SentKind = Readonly<{ place: number; hash: number }>;

/** A message in flight. All receivers can share the decoded message, since messages are immutable. */
export type SentMessage = Readonly<{
  message: Message;
  kind: SentKind;
  /** A hash of the whole content. */
  hash: number;
}>;

type Phase2b = Extract<Message, { kind: 'phase2b' }>;

/** A power of two. */
const votesMax = 256;
/** One in `bytesEvery` short messages is encoded to bytes. The next constant is the maximum length of a short list. */
const bytesEvery = 64;
const entriesSpared = 16;

/**
 * Passes messages through the codec of real nodes. A test shows that decoding a message's bytes gives the same result as
 * `parseMessage` on the message itself. So only one in 64 short messages is encoded to bytes; long lists always are.
 */
export class WireCodec {
  readonly #reader = new FrameReader(peerFrameBytesMax);
  readonly #kinds = new Map<string, SentKind>();
  /** Caches the last vote sent per instance, with its result. Most messages are votes, and all acceptors send the same ones. */
  readonly #votes: ({ readonly vote: Phase2b; readonly sent: SentMessage } | undefined)[] = Array.from({
    length: votesMax,
  });
  #short = 0;

  /** Returns `message` as sent and as received. Null: it cannot be parsed, which happens only with a broken node. */
  send(message: Message): SentMessage | null {
    if (message.kind !== 'phase2b') return this.#pass(message);
    const place = message.instance % votesMax;
    const last = this.#votes[place];
    if (last !== undefined && isSameVote(last.vote, message)) return last.sent;
    const sent = this.#pass(message);
    if (sent !== null) this.#votes[place] = { vote: message, sent };
    return sent;
  }

  #pass(message: Message): SentMessage | null {
    const received = parseMessage(this.#isSparedBytes(message) ? message : this.#throughBytes(message));
    const isReadable: boolean = received !== null;
    invariant(isReadable, 'what a node sends, a node can read', { message });
    // assertions are off when mutants are tested
    if (received === null) return null;
    const kind = this.#kindOf(received.kind);
    return { message: received, kind, hash: hashOf(received, kind) };
  }

  #isSparedBytes(message: Message): boolean {
    if (entriesIn(message) > entriesSpared) return false;
    this.#short += 1;
    return this.#short % bytesEvery !== 0;
  }

  #throughBytes(message: Message): unknown {
    const [received] = this.#reader.push(encodeFrame(message));
    return received;
  }

  #kindOf(name: string): SentKind {
    const known = this.#kinds.get(name);
    if (known !== undefined) return known;
    const kind: SentKind = { place: this.#kinds.size, hash: textHash(name) };
    this.#kinds.set(name, kind);
    return kind;
  }
}

function entriesIn(message: Message): number {
  if (message.kind === 'phase1b') return message.votes.length + message.chosen.length;
  return message.kind === 'chosen' ? message.entries.length : 0;
}

function isSameVote(a: Phase2b, b: Phase2b): boolean {
  return a.instance === b.instance && a.round === b.round && a.value === b.value;
}

/** Hashes the fields of the messages that are sent for every command, and the text of all other messages. */
function hashOf(message: Message, { hash }: SentKind): number {
  const { kind } = message;
  if (kind === 'phase2a' || kind === 'phase2b')
    return mixed(mixed(mixed(hash, message.round), message.instance), valueHash(message.value));
  if (kind === 'propose') return mixed(mixed(hash, message.next), valueHash(message.value));
  if (kind === 'heartbeat-ack') {
    const all = mixed(mixed(hash, message.round), message.chosenThrough);
    return message.recorded === undefined ? all : mixed(all, message.recorded);
  }
  if (kind === 'chosen') return hashOfChosen(message, hash);
  return textHash(JSON.stringify(message));
}

function hashOfChosen({ entries, next, vouched }: Extract<Message, { kind: 'chosen' }>, hash: number): number {
  let all = mixed(mixed(hash, next), vouched === true ? 1 : 0);
  for (const [instance, value] of entries) all = mixed(mixed(all, instance), valueHash(value));
  return all;
}

import type { Message } from '#cluster-node';
import type { Sent } from './explored-node.ts';
import { Interned } from './interned.ts';
import type { NodePermutation } from './node-symmetry.ts';
import { effectiveMessages, type MessageFilter } from './obsolete-messages.ts';
import { PairTable } from './pair-table.ts';

/**
 * The messages that nodes have ever sent. A message can arrive at any time after it was sent, any number of times. So
 * an outbox is one set of messages per receiver, and only obsolete messages are ever removed from it. Messages, sets
 * and outboxes have ids, and the results of operations on them are cached.
 */
export class Outboxes {
  readonly #nodes: number;
  readonly #messages = new Interned<Message>();
  readonly #sets = new Interned<readonly number[]>();
  readonly #outboxes = new Interned<readonly number[]>();
  readonly #messageFilters = new Interned<MessageFilter>();
  readonly #joined = new PairTable();
  readonly #heard = new PairTable();
  readonly #relevantSets = new PairTable();

  constructor(nodes: number) {
    this.#nodes = nodes;
  }

  message(id: number): Message {
    return this.#messages.at(id);
  }

  /** The ids of the messages in a set. */
  messagesOf(set: number): readonly number[] {
    return this.#sets.at(set);
  }

  /** The id of the set of messages to node `to`. */
  setFor(outbox: number, to: number): number {
    return this.#outboxes.at(outbox)[to] ?? 0;
  }

  messageFilter(messageFilter: MessageFilter): number {
    return this.#messageFilters.id(JSON.stringify(messageFilter), () => messageFilter);
  }

  outboxOf(sent: readonly Sent[]): number {
    const sets = Array.from({ length: this.#nodes }, (): Set<number> => new Set());
    for (const { to, message } of sent) sets[to]?.add(this.#messageId(message));
    return this.#outboxId(sets.map((set) => this.#setId(set)));
  }

  /** The union of two outboxes. */
  join(one: number, other: number): number {
    const known = this.#joined.get(one, other);
    if (known >= 0) return known;
    const more = this.#outboxes.at(other);
    const sets = this.#outboxes
      .at(one)
      .map((set, to) => this.#setId(new Set([...this.#sets.at(set), ...this.#sets.at(more[to] ?? 0)])));
    return this.#joined.add(one, other, this.#outboxId(sets));
  }

  /** The outbox without messages to node `to` that are obsolete for its filter. */
  relevantTo(outbox: number, to: number, messageFilter: number): number {
    const receiver = messageFilter * this.#nodes + to;
    const known = this.#heard.get(outbox, receiver);
    if (known >= 0) return known;
    const sets = this.#outboxes
      .at(outbox)
      .map((set, node) => (node === to ? this.#relevantSet(set, messageFilter) : set));
    return this.#heard.add(outbox, receiver, this.#outboxId(sets));
  }

  /** The outbox with the nodes permuted. */
  permuted(outbox: number, permutation: NodePermutation): number {
    const sets = this.#outboxes.at(outbox);
    const moved: number[] = [...sets];
    for (const [node, index] of permutation.entries()) moved[index] = sets[node] ?? 0;
    return this.#outboxId(moved);
  }

  #messageId(message: Message): number {
    return this.#messages.id(contentOf(message), () => message);
  }

  #relevantSet(set: number, messageFilter: number): number {
    const known = this.#relevantSets.get(set, messageFilter);
    if (known >= 0) return known;
    const listens = this.#messageFilters.at(messageFilter);
    const effective = this.#sets.at(set).flatMap((id) => effectiveMessages(this.#messages.at(id), listens));
    const heard = this.#setId(new Set(effective.map((message) => this.#messageId(message))));
    return this.#relevantSets.add(set, messageFilter, heard);
  }

  #outboxId(sets: readonly number[]): number {
    return this.#outboxes.id(sets.join(), () => sets);
  }

  #setId(messages: ReadonlySet<number>): number {
    const sorted = [...messages].sort((a, b) => a - b);
    return this.#sets.id(sorted.join(), () => sorted);
  }
}

/** A key that is equal for equal messages, regardless of the order of their fields. */
function contentOf(message: Message): string {
  return JSON.stringify(message, (_key, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))
      : value,
  );
}

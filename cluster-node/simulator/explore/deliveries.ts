import type { ExploreScope } from './explore-scope.ts';
import {
  deliveredBeforeCommand,
  deliveredBeforeRecovery,
  groupedDeliveries,
  type PendingMessage,
} from './grouped-deliveries.ts';
import type { InputEvent } from './local-event.ts';
import type { LocalState } from './local-states.ts';
import type { Outboxes } from './outboxes.ts';

/** Messages that arrive together, optionally followed by the client command or by the recovery of an instance. */
export type Delivery = Readonly<{ pending: readonly PendingMessage[]; followedBy: 'nothing' | 'command' | number }>;

export function eventOfDelivery({ pending, followedBy }: Delivery): InputEvent {
  const arrivals = pending.map(({ from, message }) => ({ from, message }));
  if (followedBy === 'nothing') return { kind: 'deliver', arrivals };
  return followedBy === 'command'
    ? { kind: 'command', heard: arrivals }
    : { kind: 'recover', instance: followedBy, heard: arrivals };
}

/** Lists the possible deliveries to a node. Results are cached by the messages sent to it. */
export class Deliveries {
  readonly #scope: ExploreScope;
  readonly #outboxes: Outboxes;
  readonly #known = new Map<string, readonly Delivery[]>();

  constructor(scope: ExploreScope, outboxes: Outboxes) {
    this.#scope = scope;
    this.#outboxes = outboxes;
  }

  /**
   * The possible deliveries to a node in this state. `inboxes` has one entry per sender: the id of the set of messages that it has
   * sent to the node.
   */
  to({ node, hasIssuedCommand, leadsFast }: LocalState, inboxes: readonly number[]): readonly Delivery[] {
    const mayIssueCommand = !hasIssuedCommand && this.#scope.homes.includes(node);
    const mayRecover = leadsFast && this.#scope.delivered.has('phase1b-instance');
    const key = `${node} ${mayIssueCommand} ${mayRecover} ${inboxes.join()}`;
    const known = this.#known.get(key);
    if (known !== undefined) return known;
    const pending = this.#messagesFrom(inboxes);
    const deliveries = [
      ...groupedDeliveries(this.#scope, node, pending).map((some) => delivery(some, 'nothing')),
      ...(mayIssueCommand ? deliveredBeforeCommand(this.#scope, pending).map((some) => delivery(some, 'command')) : []),
      ...(mayRecover ? this.#recoveries(node, pending) : []),
    ];
    this.#known.set(key, deliveries);
    return deliveries;
  }

  #messagesFrom(inboxes: readonly number[]): readonly PendingMessage[] {
    return inboxes.flatMap((inbox, from) =>
      this.#outboxes.messagesOf(inbox).map((id): PendingMessage => ({ from, id, message: this.#outboxes.message(id) })),
    );
  }

  #recoveries(node: number, pending: readonly PendingMessage[]): readonly Delivery[] {
    return Array.from({ length: this.#scope.instances }, (_, index) => index + 1).flatMap((instance) =>
      deliveredBeforeRecovery(this.#scope, node, instance, pending).map((some) => delivery(some, instance)),
    );
  }
}

function delivery(pending: readonly PendingMessage[], followedBy: Delivery['followedBy']): Delivery {
  return { pending, followedBy };
}

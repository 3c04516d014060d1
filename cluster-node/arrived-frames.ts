import type { PeerBundle } from './ports.ts';
import type { ReplicaEvent } from './protocol/effects.ts';

/**
 * The frames from peers whose messages the replica has not handled yet. A node that records its inputs copies these bytes,
 * because encoding the messages as JSON again would take several times as long.
 */
export class ArrivedFrames {
  /** In the order of arrival, which is the order in which the replica handles them. */
  readonly #waiting: PeerBundle[] = [];

  /** Adds a frame. At least its first message is about to be delivered. */
  arrived(bundle: PeerBundle): void {
    if (bundle.frame !== null && bundle.messages.length > 0) this.#waiting.push(bundle);
  }

  /**
   * Removes and returns the frame whose messages are in `events` from `at` on, complete and in order. Returns null if there is
   * none.
   */
  takeAt(events: readonly ReplicaEvent[], at: number): PeerBundle | null {
    const bundle = this.#waiting[0];
    if (bundle === undefined || !isMessage(events[at], bundle, 0)) return null;
    this.#waiting.shift();
    for (let place = 1; place < bundle.messages.length; place += 1) {
      if (!isMessage(events[at + place], bundle, place)) return null;
    }
    return bundle;
  }
}

function isMessage(event: ReplicaEvent | undefined, { messages }: PeerBundle, place: number): boolean {
  return event?.kind === 'message' && event.message === messages[place];
}

import type { NodeStatus } from '../status.ts';

/** Counts the messages and bytes between a node and its peers. */
export class PeerTraffic {
  #counts = { sentMessages: 0, sentBytes: 0, receivedMessages: 0, receivedBytes: 0 };

  get counts(): NodeStatus['traffic'] {
    return { ...this.#counts };
  }

  /** Counts a sent frame of `bytes` bytes with `messages` messages. */
  sent(messages: number, bytes: number): void {
    this.#counts.sentMessages += messages;
    this.#counts.sentBytes += bytes;
  }

  receivedMessage(): void {
    this.#counts.receivedMessages += 1;
  }

  receivedBytes(bytes: number): void {
    this.#counts.receivedBytes += bytes;
  }
}

import type { SteeringSupport } from '#interfaces';
import type { Link } from '#nemesis';
import type { MessageGate } from './message-gate.ts';

/** The gate that holds the messages of a link, and the system's message format. */
export type LinkSteering = Readonly<{ gate: MessageGate; support: SteeringSupport }>;

/** One connection of a link, in the direction from the node that dialled it. */
export interface SteeredConnection {
  /** Whether data still seems to arrive. */
  readonly isLive: boolean;
  /** Sends a hello or ping immediately. */
  handOn(bytes: Buffer): void;
  /** Sends a message, after the delay of the link. */
  send(bytes: Buffer): void;
  reset(): void;
}

/** Limit for messages that wait for a connection. Above it the oldest are lost. */
const waitingMax = 10_000;

/**
 * Passes the messages of a link through the gate. Hellos and pings are never held, so that connections stay alive. A released
 * message takes the newest connection, or waits for the next one.
 */
export class SteeredLink {
  readonly #link: Link;
  readonly #steering: LinkSteering;
  #newest: SteeredConnection | null = null;
  #waiting: Buffer[] = [];
  #isCut = false;

  constructor(link: Link, steering: LinkSteering) {
    this.#link = link;
    this.#steering = steering;
  }

  /** Whether the sender has a connection to this link. Without one it drops its messages. */
  get isLive(): boolean {
    return this.#newest?.isLive === true;
  }

  /** While the link is cut, released messages are lost. */
  cut(): void {
    this.#isCut = true;
    this.#waiting = [];
  }

  heal(): void {
    this.#isCut = false;
  }

  /** Returns the handler for the data of a new connection, which begins with a hello. */
  reader(connection: SteeredConnection): (chunk: Buffer) => void {
    const { gate, support } = this.#steering;
    const stream = support.newStream();
    let isIntroduced = false;
    return (chunk) => {
      const parts = stream.push(chunk);
      if (parts === null) return connection.reset();
      for (const part of parts) {
        if (part.kind === 'frame') {
          connection.handOn(part.bytes);
          if (!isIntroduced) this.#use(connection);
          isIntroduced = true;
        } else gate.take({ ...this.#link, message: part.message }, () => this.#send(support.encode(part.message)));
      }
    };
  }

  /** The other side has closed the older connections of this link. */
  #use(connection: SteeredConnection): void {
    this.#newest = connection;
    for (const frame of this.#waiting.splice(0)) connection.send(frame);
  }

  #send(frame: Buffer): void {
    if (this.#isCut) return;
    if (this.#newest?.isLive === true) return this.#newest.send(frame);
    this.#waiting.push(frame);
    if (this.#waiting.length > waitingMax) this.#waiting.shift();
  }
}

import type { MessageGate, Passage, Passed, Waiting } from '#interfaces';

/** `connection`: any object that stands for one direction of a connection; null: the message is a datagram. */
export type HeldMessage = Readonly<{ from: string; to: string; connection: object | null; deliver: () => void }>;

type Numbered = HeldMessage & Readonly<{ number: number }>;

/** The gate of any network that offers it each message between two nodes. */
export class HeldMessages implements MessageGate {
  readonly #resetConnections: (node: string) => void;
  /** Null: the gate is open. */
  #talking: readonly (readonly string[])[] | null = null;
  #held: Numbered[] = [];
  /** The datagrams that were passed since the gate was last open. */
  #arrived: Numbered[] = [];
  #count = 0;
  #hasConnections = false;

  constructor(resetConnections: (node: string) => void) {
    this.#resetConnections = resetConnections;
  }

  get isOpen(): boolean {
    return this.#talking === null;
  }

  /** Whether a message on this link has to be given to `add`. Otherwise it travels as usual. */
  holds(from: string, to: string): boolean {
    const talking = this.#talking;
    return talking !== null && from !== to && !talking.some((group) => group.includes(from) && group.includes(to));
  }

  add(message: HeldMessage): void {
    this.#hasConnections ||= message.connection !== null;
    this.#held.push({ ...message, number: ++this.#count });
  }

  hold(...talking: (readonly string[])[]): void {
    this.#talking = talking;
    for (const group of talking) this.pass({ from: group, to: group });
  }

  pass({ from, to, after = 0, upTo = this.#count, repeat }: Passage): Passed {
    const isWanted = (message: Numbered): boolean =>
      message.number > after && message.number <= upTo && from.includes(message.from) && to.includes(message.to);
    const connections = new Set(this.#held.filter(isWanted).map(({ connection }) => connection));
    const first = this.#take((message) =>
      message.connection === null ? isWanted(message) : connections.has(message.connection) && message.number <= upTo,
    );
    const datagrams = first.filter(({ connection }) => connection === null);
    const copies = repeat === undefined ? [] : repeat === 'twice' ? datagrams : this.#arrived.filter(isWanted);
    this.#arrived.push(...datagrams);
    for (const { deliver } of [...first, ...copies].sort((one, other) => one.number - other.number)) deliver();
    return { messages: first.length + copies.length, copies: copies.length };
  }

  waiting(from: readonly string[]): Waiting {
    const own = this.#held.filter((message) => from.includes(message.from));
    const newest = Object.fromEntries(own.map(({ to, number }) => [to, number]));
    return { count: this.#count, newest, hasConnections: this.#hasConnections };
  }

  disconnect(node: string): void {
    this.#resetConnections(node);
    // They meet closed connections, and so make room for what the network has queued behind them.
    const lost = this.#take(({ from, to, connection }) => connection !== null && (from === node || to === node));
    for (const { deliver } of lost) deliver();
  }

  open(): void {
    [this.#talking, this.#arrived] = [null, []];
    for (const { deliver } of this.#held.splice(0)) deliver();
  }

  #take(isTaken: (message: Numbered) => boolean): readonly Numbered[] {
    const taken = this.#held.filter(isTaken);
    this.#held = this.#held.filter((message) => !isTaken(message));
    return taken;
  }
}

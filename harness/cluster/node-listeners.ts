import type { NodeEvent, NodeEvents } from '#interfaces';

type Listener = Readonly<{ kinds: readonly NodeEvent['kind'][]; take: (event: NodeEvent) => void }>;

/** Passes the events of nodes to those who listen for them. */
export class NodeListeners {
  readonly #listeners = new Set<Listener>();
  readonly #onWanted: (kinds: readonly NodeEvent['kind'][]) => void;

  /** `onWanted` gets the kinds that have a listener, whenever one comes or goes. */
  constructor(onWanted: (kinds: readonly NodeEvent['kind'][]) => void = () => {}) {
    this.#onWanted = onWanted;
  }

  readonly listen: NodeEvents = (kinds, take) => {
    const listener = { kinds, take };
    const tell = (): void => this.#onWanted([...new Set([...this.#listeners].flatMap((one) => one.kinds))]);
    this.#listeners.add(listener);
    tell();
    return { [Symbol.dispose]: () => void (this.#listeners.delete(listener) && tell()) };
  };

  emit(event: NodeEvent): void {
    for (const { kinds, take } of this.#listeners) if (kinds.includes(event.kind)) take(event);
  }
}

import type { Command, Exit, NodeLines } from '#interfaces';
import { ask, listenToSupervisor, type RunAs } from '#simulator';
import { NodeListeners } from '../node-listeners.ts';

/** What the supervisor sends to its controller. */
export class ControllerEvents {
  readonly listeners: NodeListeners = new NodeListeners((kinds) => ask('listen', kinds));
  /** For each node with pipes, the reader of its latest start. */
  readonly readers: Map<string, NodeLines> = new Map();
  /** For each host, who hears of the crashes of other processes than its main one. */
  readonly crashWatchers: Map<string, (exit: Exit) => void> = new Map();
  /** By the number of a trap, who hears of its strike. */
  readonly strikeWatchers: Map<number, () => void> = new Map();
  readonly #stop = new AbortController();
  /** For each node, the starts whose end has not been reported. */
  readonly #running = new Map<string, ((exit: Exit) => void)[]>();
  /** The commands beside nodes whose end has not been reported, by number. */
  readonly #executions = new Map<number, (exit: Exit) => void>();
  #executionCount = 0;
  /** For each node, the wait for the hit of a rule. */
  readonly #hits = new Map<string, PromiseWithResolvers<void>>();

  constructor() {
    listenToSupervisor((event) => {
      if (event.kind === 'stop') this.#stop.abort();
      else if (event.kind === 'output') this.#takeOutput();
      else if (event.kind === 'exited') this.#takeExit(event.node, event.exit);
      else if (event.kind === 'crashed') this.crashWatchers.get(event.node)?.(event.exit);
      else if (event.kind === 'executed') this.#executions.get(event.number)?.(event.exit);
      else if (event.kind === 'hit') this.#takeHit(event.node);
      else if (event.kind === 'struck') this.strikeWatchers.get(event.trap)?.();
      else this.listeners.emit(event);
    });
  }

  /** Aborted when the user ends the workload early. */
  get stop(): AbortSignal {
    return this.#stop.signal;
  }

  /** Call it once for each start. */
  exitOf(node: string): Promise<Exit> {
    return new Promise((resolve) => this.#running.set(node, [...(this.#running.get(node) ?? []), resolve]));
  }

  /** Runs a command beside a running node. `exit` null: it was killed when `stop` aborted. */
  async execute(
    node: string,
    command: Command & RunAs,
    stop: AbortSignal,
  ): Promise<Readonly<{ exit: Exit | null; output: string }>> {
    const number = this.#executionCount++;
    const { promise, resolve } = Promise.withResolvers<Exit | null>();
    stop.addEventListener('abort', () => resolve(null), { once: true });
    this.#executions.set(number, resolve);
    ask('execute', node, command, number);
    const exit = await promise;
    this.#executions.delete(number);
    return { exit, output: ask('endExecution', number) };
  }

  /** Resolves when the first rule of the node has a hit, or its rules are disarmed. */
  hitOf(node: string): Promise<void> {
    const hit = this.#hits.get(node) ?? Promise.withResolvers<void>();
    this.#hits.set(node, hit);
    ask('announceHit', node);
    return hit.promise;
  }

  #takeOutput(): void {
    for (const [node, text] of ask('takeOutput')) this.readers.get(node)?.take(text);
  }

  #takeExit(node: string, exit: Exit): void {
    if (this.readers.has(node)) this.#takeOutput();
    this.readers.get(node)?.end();
    this.#running.get(node)?.shift()?.(exit);
  }

  #takeHit(node: string): void {
    this.#hits.get(node)?.resolve();
    this.#hits.delete(node);
  }
}

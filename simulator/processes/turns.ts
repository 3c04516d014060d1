import { invariant, type Rng } from '#foundation';
import type { Thread } from './thread.ts';

/** The threads that can run, and the choice among them. Clients go first, in the order of their waking; the seed chooses among nodes. */
export class Turns {
  readonly #rng: Rng;
  readonly #clients: Thread[] = [];
  readonly #nodes: Thread[] = [];
  /** Threads of paused processes and halted hosts, and traced ones. */
  #held: Thread[] = [];
  #preferred: Thread | null = null;
  #holder: Thread | null = null;

  constructor(rng: Rng) {
    this.#rng = rng;
  }

  add(thread: Thread): void {
    (thread.host.isNode ? this.#nodes : this.#clients).push(thread);
  }

  /** Gives the thread the turn while `run` runs. */
  give(thread: Thread, run: (thread: Thread) => void): void {
    invariant(this.#holder === null && thread.isAwake, 'one thread has the turn, and it is awake', { tid: thread.tid });
    this.#holder = thread;
    run(thread);
    this.#holder = null;
  }

  /** Call it before a thread runs or its call is answered. */
  requireTurn(thread: Thread): void {
    invariant(this.#holder === thread, 'only the thread that has the turn goes on', { tid: thread.tid });
  }

  /** This thread of a node runs before the others, if it waits for a turn. */
  prefer(thread: Thread): void {
    if (thread.host.isNode) this.#preferred = thread;
  }

  /** Call it when a pause has ended. */
  release(): void {
    const held = this.#held;
    this.#held = [];
    for (const thread of held) this.add(thread);
  }

  nextClient(): Thread | null {
    while (this.#clients.length > 0) {
      const thread = this.#clients.shift() as Thread;
      if (this.#canRun(thread)) return thread;
    }
    return null;
  }

  nextOfNodes(): Thread | null {
    const ready = this.#nodes;
    while (ready.length > 0) {
      const preferred = this.#preferred === null ? -1 : ready.indexOf(this.#preferred);
      this.#preferred = null;
      const place = preferred >= 0 ? preferred : this.#draw(ready.length);
      const thread = ready[place] as Thread;
      const last = ready.pop() as Thread;
      if (last !== thread) ready[place] = last;
      if (this.#canRun(thread)) return thread;
    }
    return null;
  }

  #draw(count: number): number {
    return count === 1 ? 0 : Math.floor(this.#rng.fraction() * count);
  }

  #canRun(thread: Thread): boolean {
    if (thread.hasEnded) return false;
    const isHeld = thread.process.isPaused || thread.host.isHalted || thread.tracer !== null;
    if (isHeld) this.#held.push(thread);
    return !isHeld;
  }
}

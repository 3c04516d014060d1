import type { ActiveFault, Cluster, Fault, NodeEvents } from '#interfaces';
import type { FaultActions } from '../fault-actions.ts';
import { faultType } from '../fault-kinds.ts';
import { changesMembers } from '../faults/member.ts';
import type { FaultStep } from '../schedule.ts';
import { largestGroup } from './connected-quorum.ts';
import type { ProgressWatch } from './progress-watch.ts';
import type { WritePump } from './write-pump.ts';

export type RunningParts = Readonly<{
  cluster: Pick<Cluster, 'nodes' | 'clock'>;
  actions: FaultActions;
  progress: ProgressWatch;
  /** Null: the clients keep their rate. */
  pump: WritePump | null;
  writes: NodeEvents;
  /** How long a heal waits for the last probe. */
  probeMs: number;
  signal: AbortSignal;
  calm?: (() => AbortSignal) | undefined;
}>;

/** A fault in force. `end` heals it now. `healed` never rejects. */
type Running = Readonly<{ fault: Fault; lastWindow: number; end: () => void; healed: Promise<void> }>;

/** The faults of a dense schedule that are in force. Each is probed, and healed when its step says so or when it is ended. */
export class RunningFaults {
  /** The first error of a probe or a heal. */
  failure: Readonly<{ error: unknown }> | null = null;
  readonly #parts: RunningParts;
  readonly #running = new Set<Running>();

  constructor(parts: RunningParts) {
    this.#parts = parts;
  }

  get faults(): readonly Fault[] {
    return [...this.#running].map(({ fault }) => fault);
  }

  add(window: number, active: ActiveFault, step: FaultStep): void {
    const ended = new AbortController();
    const healed = this.#live(window, active, { step, ended })
      .catch((error: unknown) => void (this.failure ??= { error }))
      .finally(() => this.#running.delete(running));
    const lastWindow = window + (step.untilStep ?? Number.POSITIVE_INFINITY);
    const running: Running = { fault: active.fault, lastWindow, end: () => ended.abort(), healed };
    this.#running.add(running);
  }

  /** Waits until all have ended by themselves. */
  async outlast(): Promise<void> {
    await Promise.all([...this.#running].map(({ healed }) => healed));
  }

  /** Ends those that last only until this step. */
  endAt(window: number): Promise<void> {
    return this.#endWhere(({ lastWindow }) => lastWindow <= window);
  }

  /** Ends those that cannot be in force beside `fault`. */
  makeRoomFor(fault: Fault): Promise<void> {
    return this.#endWhere((other) => collide(other.fault, fault));
  }

  endAll(): Promise<void> {
    return this.#endWhere(() => true);
  }

  async #endWhere(isOver: (running: Running) => boolean): Promise<void> {
    const over = [...this.#running].filter(isOver);
    for (const { end } of over) end();
    await Promise.all(over.map(({ healed }) => healed));
  }

  /** A probe that is too slow for the heal proves nothing. */
  async #live(window: number, active: ActiveFault, life: Life): Promise<void> {
    const { actions, progress, probeMs } = this.#parts;
    const isHealing = new AbortController();
    const probe = (when: 'injected' | 'before-heal'): Promise<void> =>
      actions.probe(window, active, when, isHealing.signal).catch((error: unknown) => {
        this.failure ??= { error };
      });
    void probe('injected');
    await this.#untilEnd(active, life);
    await progress.change(async () => {
      await Promise.race([probe('before-heal'), this.#rest(probeMs, isHealing.signal)]);
      isHealing.abort();
      await actions.heal(window, active);
      progress.faults.delete(active.fault);
    });
  }

  async #untilEnd(active: ActiveFault, { step, ended }: Life): Promise<void> {
    const { cluster, writes, pump, calm } = this.#parts;
    const { healAfterMs, untilWrites } = step;
    const remaining = largestGroup({ nodes: cluster.nodes, faults: [active.fault] });
    let count = 0;
    using _writes = writes(['write'], ({ node }) => {
      if (remaining.includes(node) && ++count === untilWrites) ended.abort();
    });
    using _pump = untilWrites === undefined ? null : pump?.start(1, false);
    if (pump !== null) void active.untilDone?.().then(() => ended.abort());
    await this.#rest(healAfterMs, calm === undefined ? ended.signal : AbortSignal.any([ended.signal, calm()]));
  }

  #rest(delayMs: number, until: AbortSignal): Promise<void> {
    const { cluster, signal } = this.#parts;
    return cluster.clock.sleep(delayMs, AbortSignal.any([signal, until])).catch(() => undefined);
  }
}

type Life = Readonly<{ step: FaultStep; ended: AbortController }>;

/** A node has one fault of its clock and one of its process at a time, and a cluster one change of members. The later one ends the earlier. */
function collide(one: Fault, other: Fault): boolean {
  const nodesOf = (fault: Fault): readonly string[] =>
    'skews' in fault ? Object.keys(fault.skews) : 'nodes' in fault ? fault.nodes : [];
  if ([one, other].every(changesMembers)) return true;
  if ([one, other].some(({ kind }) => ['links', 'nothing'].includes(faultType(kind).hits))) return false;
  return (
    (one.kind === 'clock') === (other.kind === 'clock') && nodesOf(one).some((node) => nodesOf(other).includes(node))
  );
}

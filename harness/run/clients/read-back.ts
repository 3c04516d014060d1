import type { Op } from '#checker';
import type { RunWorkload } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import type { Cluster, Generator, GeneratorContext, Next, PlannedOp, Rng, WindowFault } from '#interfaces';
import { clientNodes, faultTraits, isStack, largestGroup, type NemesisEvent, policy } from '#nemesis';
import { keysWritten, retirement, type Workload } from '#workloads';
import { Keeper, type Round } from './keeper.ts';
import { slowness } from './slowness.ts';

/** The generator is asked this often, because an action of the nemesis does not wake the clients. */
const lookEveryMs = 50;
const waitMsMax = 10_000;
/** The reads through each node during a fault that may restart it, and the least time between them. */
const duringFault = { reads: 20, everyMsMin: 200 } as const;
const asksApart = 2;
/** A compaction or an expiry may lose only some keys, and a later write hides that. So state is also kept after each such time without a fault. */
const calmMsMax = 60_000;
const once: Round = { everyMs: null };

/**
 * Follows a run, keeps state from before each fault, and reads it through each node after the heal. A node that restarts during a fault is
 * asked then too, because it may forget only for a moment. These reads are not limited by the rate. After them, one of the workload's
 * writes through each node goes to a key from before the fault.
 */
export class ReadBack {
  /** The operations of the workload, without those that would destroy kept state. */
  readonly ops: Generator;
  readonly #plan: RunPlan;
  readonly #partOf: RunWorkload['partOf'];
  readonly #homeOf: (process: number) => string;
  readonly #rng: Rng;
  readonly #keepers: ReadonlyMap<Workload, Keeper>;
  readonly #busy = new Set<number>();
  /** In a dense run, the nodes that each fault keeps from the others, and how many more writes are read through them. */
  readonly #apart = new Map<number, { readonly nodes: readonly string[]; asks: number }>();
  /** How many more writes after a quiet spell are read through all other nodes. */
  #asksAfterSpell = 0;
  #isInFault = false;
  /** When the last fault ended, or state was last kept since. */
  #calmSinceNs = 0;

  constructor(
    plan: RunPlan,
    workload: RunWorkload,
    { homeOf, rng }: Readonly<{ homeOf: (process: number) => string; rng: Rng }>,
  ) {
    this.#plan = plan;
    this.#partOf = workload.partOf;
    this.#homeOf = homeOf;
    this.#rng = rng;
    // Operations back to back need the same key before and after a fault.
    const keepsState = plan.schedule.steps.length > 0 && plan.backToBack === undefined;
    const parts = workload.parts.filter(({ kept }) => keepsState && kept !== undefined);
    const options = { ...plan, keepsState, isDense: plan.schedule.kind === 'dense' };
    const habits = { slowness: slowness(plan), mayCache: isStack(plan), options };
    this.#keepers = new Map(parts.map((part) => [part, new Keeper(part, clientNodes(plan), habits)]));
    this.ops = new DrawnOps(workload.generator(options), (op) => {
      const keeper = this.#keepers.get(this.#partOf(op.process));
      if (keeper === undefined) return op;
      return keeper.allows(op) ? keeper.redirect(op, op.node ?? homeOf(op.process)) : null;
    });
  }

  /** Takes a line of the history. */
  take(op: Op): void {
    const { process, type, value, timeNs } = op;
    if (this.#keepers.size === 0) return;
    if (process === 'nemesis') {
      // A muted step keeps its reads, so that a run without the fault would still show an earlier loss.
      const event = value as NemesisEvent;
      this.#follow(event.phase === 'muted' ? event.event : event, timeNs);
      return;
    }
    if (type === 'invoke') this.#busy.add(process);
    else this.#busy.delete(process);
    const part = this.#partOf(process);
    const keeper = this.#keepers.get(part);
    keeper?.take(op);
    if (!this.#isInFault && timeNs - this.#calmSinceNs >= calmMsMax * slowness(this.#plan) * 1e6) this.#keep(timeNs);
    const mayAsk = this.#apart.size > 0 || this.#asksAfterSpell > 0;
    if (type !== 'ok' || !part.hasReads || !mayAsk || keysWritten(part, op).length === 0) return;
    const writer = op.answeredBy ?? op.node ?? '';
    // Any node may still hold a lease, also one that has lost only some of its links.
    if (this.#asksAfterSpell-- > 0) keeper?.askForNewest(this.#plan.nodes.filter((node) => node !== writer));
    // A node that is cut off or paused may not know that its data has just become stale.
    for (const apart of this.#apart.values())
      if (!apart.nodes.includes(writer) && apart.asks-- > 0) keeper?.askForNewest(apart.nodes);
  }

  /** Waits, at most 10 s, until there is state for the first fault. If a later loss shows only by comparison, each node is asked for it. */
  async waitForState(cluster: Pick<Cluster, 'clock' | 'unexpectedExits'>, signal: AbortSignal): Promise<void> {
    const { clock } = cluster;
    const endNs = clock.nowNs() + waitMsMax * 1e6;
    const isPointless = (): boolean =>
      signal.aborted ||
      this.#plan.ratePerSecond === 0 ||
      cluster.unexpectedExits().length > 0 ||
      clock.nowNs() >= endNs;
    // A dense run has enough later faults.
    const isDense = this.#plan.schedule.kind === 'dense';
    for (const [{ kept }, keeper] of this.#keepers) {
      while (!(keeper.hasState && (isDense || keeper.hasOlderKey)) && !isPointless()) await clock.sleep(lookEveryMs);
      if (kept?.isBlank !== undefined) keeper.begin(once);
    }
    for (const keeper of this.#keepers.values())
      while (!keeper.hasAskedAll && !isPointless()) await clock.sleep(lookEveryMs);
  }

  /** The operations of `source`, and before them the reads that are due. */
  around(source: Generator): Generator {
    if (this.#keepers.size === 0) return source;
    return {
      next: (context) => {
        const op = this.#nextRead(context);
        if (op !== null) return { kind: 'op', op, generator: this.around(source) };
        const next = source.next(context);
        if (next.kind === 'done') return next;
        const generator = this.around(next.generator);
        if (next.kind === 'op') return { ...next, generator };
        const lookNs = context.nowNs + lookEveryMs * slowness(this.#plan) * 1e6;
        return { kind: 'pending', untilNs: Math.min(next.untilNs ?? lookNs, lookNs), generator };
      },
      update: (event, context) => this.around(source.update(event, context)),
    };
  }

  #follow(event: NemesisEvent, nowNs: number): void {
    if (event.phase === 'inject') this.#keep(nowNs);
    for (const [{ hasReads }, keeper] of this.#keepers) {
      if (event.phase === 'inject') keeper.begin(null);
      else if (this.#plan.schedule.kind === 'dense') {
        // Faults are many, so only the nodes that were away or may have forgotten something are asked.
        if (
          event.phase === 'heal' &&
          (mayRestart(event.fault) || faultTraits(event.fault.kind).uses?.includes('absence') === true)
        )
          keeper.begin(once, 'nodes' in event.fault ? event.fault.nodes : undefined);
      } else if (event.phase === 'probe' && event.when === 'injected' && mayRestart(event.fault)) {
        const lengthMs = this.#plan.schedule.steps[event.window]?.healAfterMs ?? 0;
        // A workload without reads has reads that are expensive, or that destroy what they read.
        keeper.begin(hasReads ? { everyMs: Math.max(duringFault.everyMsMin, lengthMs / duringFault.reads) } : once);
      } else if (event.phase === 'heal' || (event.phase === 'healing' && mayRestart(event.fault))) keeper.begin(once);
    }
    if (event.phase === 'inject' && this.#plan.schedule.kind === 'dense') {
      const { fault, window } = event;
      const { nodes, roles } = this.#plan;
      const others =
        fault.kind === 'partition' || fault.kind === 'pause' || fault.kind === 'suspend'
          ? largestGroup({ nodes, roles, faults: [fault] })
          : nodes;
      if (others.length < nodes.length)
        this.#apart.set(window, { nodes: nodes.filter((node) => !others.includes(node)), asks: asksApart });
    }
    if (event.phase === 'healing') this.#apart.delete(event.window);
    if (event.phase === 'healing' && event.fault.kind === 'quiet') this.#asksAfterSpell = policy.idle.readBack;
    if (event.phase === 'inject') this.#isInFault = true;
    if (event.phase === 'heal' || event.phase === 'heal-all') {
      this.#isInFault = false;
      this.#calmSinceNs = nowNs;
    }
  }

  #keep(nowNs: number): void {
    this.#calmSinceNs = nowNs;
    for (const keeper of this.#keepers.values()) {
      const retired = keeper.keep();
      if (retired !== null) this.ops.update(retirement(retired), { nowNs, free: [], rng: this.#rng });
    }
  }

  /** A client reads at its own node, where it would wait anyway. A node without a client is visited only between the faults. */
  #nextRead({ nowNs, free }: GeneratorContext): PlannedOp | null {
    for (const [part, keeper] of this.#keepers) {
      const isOwn = (process: number): boolean => this.#partOf(process) === part;
      const read = keeper.nextRead(nowNs, (node) => {
        const isAtHome = (process: number): boolean => isOwn(process) && this.#homeOf(process) === node;
        return (
          free.find(isAtHome) ?? (this.#isInFault || [...this.#busy].some(isAtHome) ? undefined : free.find(isOwn))
        );
      });
      if (read === null) continue;
      const { node, ...op } = read;
      const place = this.#homeOf(op.process) === node ? {} : { node };
      return { ...op, ...place, atNs: nowNs, workload: part.name, rules: part.operations[op.f] };
    }
    return null;
  }
}

function mayRestart(fault: WindowFault): boolean {
  return fault.kind === 'overlap' ? fault.faults.some(mayRestart) : faultTraits(fault.kind).skipsReadBack !== true;
}

/** The generator of a workload with its current state, so that a later phase of the run can go on with it. */
class DrawnOps implements Generator {
  #generator: Generator;
  readonly #adjusted: (op: PlannedOp) => PlannedOp | null;

  /** `adjusted` gives the operation to issue in place of a drawn one; null: it is left out. */
  constructor(generator: Generator, adjusted: (op: PlannedOp) => PlannedOp | null) {
    this.#generator = generator;
    this.#adjusted = adjusted;
  }

  next(context: GeneratorContext): Next {
    for (;;) {
      const next = this.#generator.next(context);
      if (next.kind === 'done') return next;
      if (next.kind === 'op' && next.op.atNs > context.nowNs)
        return { kind: 'pending', untilNs: next.op.atNs, generator: this };
      this.#generator = next.generator;
      if (next.kind === 'pending') return { ...next, generator: this };
      const op = this.#adjusted(next.op);
      if (op !== null) return { kind: 'op', op, generator: this };
    }
  }

  update(event: Op, context: GeneratorContext): Generator {
    this.#generator = this.#generator.update(event, context);
    return this;
  }
}

/**
 * Holds single threads in the middle of their code, as a scheduler might, while the other threads of the process run.
 * docs/contributing/races.md has the reasons.
 */
import type { Rng } from '#foundation';
import type { InterferenceEffect } from '#interfaces';
import { interpreters } from '../aim/own-functions.ts';
import { drawBetween } from '../draw-between.ts';
import { MS } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import type { AddressSpace } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import type { World } from '../world.ts';
import { HeldProcess, type HeldProcessParts } from './held-process.ts';
import { HoldBudget } from './hold-budget.ts';
import { HoldWatch } from './hold-watch.ts';
import type { Site } from './loaded-code.ts';
import { SiteChoice } from './site-choice.ts';
import { type AskForSites, SiteFiles } from './site-files.ts';
import { functionOfSite, type Hold, type HoldSummary } from './site-list.ts';

/** `faults`: the number of those that hold its threads now. */
type HeldNode = { faults: number; readonly budget: HoldBudget; readonly rng: Rng };

/** Some programs check or copy their code when they start. */
const startNs = 50 * MS;
/** A watch stops threads at every site, so it begins only shortly before its hold. */
const beforeHoldMs = 25;
const rareChance = { min: 1 / 20, max: 1 / 2 } as const;
const heldMaxima = [1, 2, 4, 4];
/** Threads are busy if one has followed another of its process so often. */
const busyChanges = 20;

export class Holds {
  readonly log: Hold[] = [];
  readonly #world: World;
  readonly #rng: Rng;
  readonly #shared: Omit<HeldProcessParts, 'budget' | 'rng'>;
  readonly #nodes = new Map<Host, HeldNode>();
  readonly #processes = new WeakMap<AddressSpace, HeldProcess>();
  readonly #lastCallers = new WeakMap<AddressSpace, Thread>();
  readonly #watches = new Map<AddressSpace, HoldWatch>();
  #changes = 0;

  constructor(world: World, ask: AskForSites) {
    const { holds: limits = {} } = world.request;
    const rng = world.rng.fork('holds');
    const choice = new SiteChoice(limits, rng.fork('sites'));
    this.#world = world;
    this.#rng = rng;
    this.#shared = {
      choice,
      files: new SiteFiles(ask, choice, rng),
      rareChance: drawBetween(rng, rareChance),
      heldMax: rng.pick(heldMaxima),
      spinning: new Set(),
      mayHold: () => this.log.length !== limits.most,
      onHold: (thread, site, forNs) => this.#note(thread, site, forNs),
    };
  }

  /** Whether a process that can be held has had several threads at work. */
  get hasBusyThreads(): boolean {
    return this.#changes >= busyChanges;
  }

  /** Holds threads of this node until `end`, also after a restart. */
  begin(host: Host): Readonly<{ effect(): InterferenceEffect; end(): void }> {
    const node = this.#nodes.get(host) ?? { faults: 0, budget: new HoldBudget(), rng: this.#rng.fork(host.name) };
    const from = this.log.length;
    let until: number | undefined;
    this.#nodes.set(host, node);
    node.faults += 1;
    return {
      effect: () => {
        const own = this.log.slice(from, until).filter((hold) => hold.node === host.name);
        const first = own[0] === undefined ? null : `on ${host.name} in ${functionOfSite(own[0].site)}`;
        return { hits: own.length, first, left: Number(until === undefined) };
      },
      end: () => {
        if (until === undefined && --node.faults === 0) this.#release(host);
        until ??= this.log.length;
      },
    };
  }

  /** At the stop before a call of a node that counts. */
  atCall(thread: Thread): void {
    const { process, host, world } = thread;
    const { space } = process;
    const last = world.request.holds?.last;
    this.#watches.get(space)?.atCall(thread, last?.atMs ?? 0);
    if (process.threads.size < 2 || process.isBeside || world.agenda.nowNs - process.beganNs < startNs) return;
    const node = this.#nodes.get(host);
    const isOn = node !== undefined && node.faults > 0 && this.#shared.mayHold();
    if ((!isOn && this.hasBusyThreads) || (space.jvm === undefined && interpreters.test(process.name))) return;
    this.#changes += Number((this.#lastCallers.get(space) ?? thread) !== thread);
    this.#lastCallers.set(space, thread);
    if (!isOn) return;
    const held = this.#processes.get(space) ?? new HeldProcess({ ...this.#shared, budget: node.budget, rng: node.rng });
    this.#processes.set(space, held);
    held.atCall(thread);
    if (last?.node === host.name && world.historyNs / MS >= last.atMs - beforeHoldMs) this.#watchOf(thread);
  }

  /** Undefined: its process has no breakpoints for holds. */
  of({ process }: Thread): HeldProcess | undefined {
    return this.#processes.get(process.space);
  }

  /** Whether `stall:code` has to wait at the calls of this thread. After the last hold of an experiment, no thread may wait in its place. */
  lacksSites(thread: Thread): boolean {
    return this.#shared.mayHold() && !this.of(thread)?.code.length;
  }

  /** Null: no fault has asked for holds. */
  summary(): HoldSummary | null {
    if (this.#nodes.size === 0) return null;
    const [last] = [...this.#watches.values()].flatMap((watch) => watch.named() ?? []);
    // After its last hold, a run looks at no further code.
    const missing = this.#shared.mayHold() ? [...this.#shared.choice.missing] : [];
    return {
      count: this.log.length,
      sites: new Set(this.log.map(({ site }) => site)).size,
      problems: [...this.#shared.files.problems],
      ...(missing.length > 0 && { missing }),
      ...(last !== undefined && { last }),
    };
  }

  #watchOf(thread: Thread): HoldWatch {
    const watch = this.#watches.get(thread.process.space) ?? new HoldWatch(this.of(thread)?.code ?? []);
    this.#watches.set(thread.process.space, watch);
    return watch;
  }

  #release({ processes }: Host): void {
    for (const { space, threads } of processes.values()) {
      if (threads.size > 0) this.#processes.get(space)?.end();
      this.#processes.delete(space);
    }
  }

  #note(thread: Thread, site: Site, forNs: number): void {
    const { historyNs, inspector, request } = this.#world;
    const hold = { site: site.name, node: thread.host.name, atMs: historyNs / MS, forMs: forNs / MS };
    if (this.log.push(hold) !== request.holds?.most) return;
    this.#watchOf(thread).atHold(thread, site, hold);
    inspector?.capture?.note(thread.host, `has a thread that waits in ${functionOfSite(site.name)}`);
  }
}

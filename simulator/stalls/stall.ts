import { type Rng, seededRng } from '#foundation';
import type { Interference, InterferenceEffect } from '#interfaces';
import { callNumbers } from '#simulator/tracer';
import { Timer } from '../clock/agenda.ts';
import { type Bounds, drawBetween } from '../draw-between.ts';
import { MS, US } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import type { AddressSpace, Process } from '../processes/process.ts';
import type { Thread, Wait } from '../processes/thread.ts';
import { StallBreakpoints } from './stall-breakpoints.ts';

type StallFault = Extract<Interference, { kind: 'stall' }>;

const stallNs: Bounds = { min: 10 * US, max: 40 * MS };
/** Go sees one processor, so a stalled thread holds up all goroutines. But after 10 to 30 ms the runtime preempts that goroutine. */
const goStallNs: Bounds = { min: 20 * MS, max: 60 * MS };
/** Each fault draws the share of the calls that stall, and the pause between two stalls in code. */
const callChance: Bounds = { min: 1 / 100, max: 1 / 8 };
const pauseNs: Bounds = { min: 2 * MS, max: 20 * MS };
/** Some programs check or copy their code when they start. */
const startNs = 50 * MS;
/** Others can react to these calls before the caller goes on. */
const visibleCalls: ReadonlySet<number> = new Set(callNumbers('write writev sendto sendmsg'));

/** A `stall` fault on one node. A stalled thread waits, while the others run. */
export class Stall {
  readonly #host: Host;
  readonly #variant: StallFault['variant'];
  readonly #rng: Rng;
  readonly #callChance: number;
  readonly #pauseNs: number;
  /** Otherwise only the first sync stalls, and those of other threads overtake it. */
  readonly #stallsEverySync: boolean;
  readonly #waits = new Map<Thread, Wait>();
  readonly #firstSeenNs = new WeakMap<AddressSpace, number>();
  readonly #breakpoints = new WeakMap<AddressSpace, StallBreakpoints>();
  readonly #timer = new Timer(() => this.#setBreakpoints());
  /** Until then, a breakpoint only shows that its function runs. */
  #restsUntilNs = 0;
  #hits = 0;
  #first: string | null = null;

  constructor(host: Host, { variant, seed }: StallFault) {
    this.#host = host;
    this.#variant = variant;
    this.#rng = seededRng(seed).fork(host.name);
    this.#callChance = drawBetween(this.#rng, callChance);
    this.#pauseNs = Math.round(drawBetween(this.#rng, pauseNs));
    this.#stallsEverySync = this.#rng.fraction() < 1 / 2;
    host.stall?.end();
    host.stall = this;
    if (variant === 'code') this.#setBreakpoints();
  }

  /** Whether a thread waits because of it. */
  get isHolding(): boolean {
    return this.#waiting.length > 0;
  }

  /** A sync has begun. `proceed` completes it. */
  atSync(thread: Thread, proceed: () => void, onEnd: () => void): void {
    if (this.#variant !== 'sync' || (this.#hits > 0 && !this.#stallsEverySync)) return proceed();
    this.#hold(thread, `in ${thread.callName}`, { onReady: proceed, onEnd });
  }

  /** At the stop before a call that counts. */
  atCall(thread: Thread): void {
    if (this.#variant !== 'calls' || (this.#hits > 0 && this.#rng.fraction() >= this.#callChance)) return;
    const { callName, registers } = thread;
    if (!visibleCalls.has(registers.call) || this.#rng.fraction() < 1 / 2)
      return void this.#holdBriefly(thread, `before ${callName}`, stallNs);
    thread.afterCall = () => {
      thread.closeCopies();
      this.#host.noteChange();
      this.#holdBriefly(thread, `after ${callName}`, stallNs);
    };
  }

  effect(): InterferenceEffect {
    const set = this.#withBreakpoints.reduce((sum, [{ space }, own]) => sum + space.breakpoints.count(own), 0);
    // A thread that is awake goes on at its next turn.
    const left = this.#waiting.filter(({ isAwake }) => !isAwake).length + set + Number(this.#host.stall === this);
    return { hits: this.#hits, first: this.#first, left };
  }

  /** All threads go on. */
  end(): void {
    if (this.#host.stall !== this) return;
    this.#host.stall = null;
    this.#host.world.agenda.clear(this.#timer);
    for (const [process, own] of this.#withBreakpoints) process.space.breakpoints.clear(process, own);
    for (const thread of this.#waiting) thread.wake();
  }

  get #waiting(): readonly Thread[] {
    return [...this.#waits].filter(([thread, wait]) => thread.wait === wait).map(([thread]) => thread);
  }

  get #processes(): readonly Process[] {
    return [...this.#host.processes.values()].filter(({ threads }) => threads.size > 0);
  }

  get #withBreakpoints(): readonly (readonly [Process, StallBreakpoints])[] {
    return this.#processes.flatMap((process) => {
      const own = this.#breakpoints.get(process.space);
      return own === undefined ? [] : [[process, own] as const];
    });
  }

  #atFunction(thread: Thread, { name, isGo }: Readonly<{ name: string; isGo: boolean }>): void {
    const { agenda } = thread.world;
    if (agenda.nowNs < this.#restsUntilNs) return;
    const forNs = this.#holdBriefly(thread, `at ${name} of ${thread.process.name}`, isGo ? goStallNs : stallNs);
    this.#restsUntilNs = agenda.nowNs + 2 * forNs;
  }

  #setBreakpoints(): void {
    const { agenda } = this.#host.world;
    agenda.set(this.#timer, agenda.nowNs + this.#pauseNs);
    if (agenda.nowNs < this.#restsUntilNs) return;
    for (const process of this.#processes) {
      const { space } = process;
      const breakpoints = this.#breakpoints.get(space);
      const seenNs = this.#firstSeenNs.get(space);
      if (breakpoints !== undefined) breakpoints.setAgain(process, this.#rng);
      else if (seenNs === undefined) this.#firstSeenNs.set(space, agenda.nowNs);
      else if (agenda.nowNs - seenNs >= startNs)
        this.#breakpoints.set(
          space,
          new StallBreakpoints(process, this.#rng, (thread, hit) => this.#atFunction(thread, hit)),
        );
    }
  }

  /** Returns for how long. */
  #holdBriefly(thread: Thread, place: string, bounds: Bounds): number {
    const forNs = Math.round(drawBetween(this.#rng, bounds));
    this.#hold(thread, place, { deadline: this.#host.clock.after(forNs) });
    return forNs;
  }

  #hold(thread: Thread, place: string, how: Wait): void {
    const wait = { ...how, isReady: () => this.#host.stall !== this };
    thread.waitUntil(wait);
    if (thread.wait !== wait) return;
    this.#waits.set(thread, wait);
    this.#hits += 1;
    this.#first ??= `on ${this.#host.name} ${place}`;
  }
}

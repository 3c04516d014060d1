import { type Rng, seededRng } from '#foundation';
import type { Interference, InterferenceEffect } from '#interfaces';
import { callNumbers } from '#simulator/tracer';
import { type Bounds, drawBetween } from '../draw-between.ts';
import { MS, US } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import type { Thread, Wait } from '../processes/thread.ts';

type StallFault = Extract<Interference, { kind: 'stall' }>;

const stallNs: Bounds = { min: 10 * US, max: 40 * MS };
/** Each fault draws the share of the calls that stall. */
const callChance: Bounds = { min: 1 / 100, max: 1 / 8 };
/** Others can react to these calls before the caller goes on. */
const visibleCalls: ReadonlySet<number> = new Set(callNumbers('write writev sendto sendmsg'));

/** A `stall` fault at the system calls of one node. A stalled thread waits, while the others run. */
export class Stall {
  readonly #host: Host;
  readonly #variant: StallFault['variant'];
  readonly #rng: Rng;
  readonly #callChance: number;
  /** Otherwise only the first sync stalls, and those of other threads overtake it. */
  readonly #stallsEverySync: boolean;
  readonly #waits = new Map<Thread, Wait>();
  #hits = 0;
  #first: string | null = null;

  constructor(host: Host, { variant, seed }: StallFault) {
    this.#host = host;
    this.#variant = variant;
    this.#rng = seededRng(seed).fork(host.name);
    this.#callChance = drawBetween(this.#rng, callChance);
    this.#stallsEverySync = this.#rng.fraction() < 1 / 2;
    host.stall?.end();
    host.stall = this;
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
    // Others cannot tell whether a lone thread waits in its code or at its next call.
    const standsIn = this.#variant === 'code' && thread.world.holds.lacksSites(thread);
    if ((this.#variant !== 'calls' && !standsIn) || (this.#hits > 0 && this.#rng.fraction() >= this.#callChance))
      return;
    const { callName, registers } = thread;
    if (!visibleCalls.has(registers.call) || this.#rng.fraction() < 1 / 2)
      return this.#holdBriefly(thread, `before ${callName}`);
    thread.afterCall = () => {
      thread.closeCopies();
      this.#host.noteChange();
      this.#holdBriefly(thread, `after ${callName}`);
    };
  }

  effect(): InterferenceEffect {
    // A thread that is awake goes on at its next turn.
    const left = this.#waiting.filter(({ isAwake }) => !isAwake).length + Number(this.#host.stall === this);
    return { hits: this.#hits, first: this.#first, left };
  }

  /** All threads go on. */
  end(): void {
    if (this.#host.stall !== this) return;
    this.#host.stall = null;
    for (const thread of this.#waiting) thread.wake();
  }

  get #waiting(): readonly Thread[] {
    return [...this.#waits].filter(([thread, wait]) => thread.wait === wait).map(([thread]) => thread);
  }

  #holdBriefly(thread: Thread, place: string): void {
    this.#hold(thread, place, { deadline: this.#host.clock.after(Math.round(drawBetween(this.#rng, stallNs))) });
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

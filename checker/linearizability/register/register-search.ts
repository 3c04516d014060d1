import type { Budget, Limit } from '../budget.ts';
import { Configurations } from './configurations.ts';
import { registerKind } from './register-calls.ts';
import type { RegisterMoves } from './register-moves.ts';
import { SearchQueue } from './search-queue.ts';
import type { SearchStart } from './search-start.ts';
import type { Timeline } from './timeline.ts';
import { UsedCrashes } from './used-crashes.ts';

/** The parameters of a search. */
export type SearchTask = Readonly<{
  start: SearchStart;
  /** The search succeeds when it reaches this event. */
  end: number;
  crashes: CrashUse;
}>;

/**
 * How a search uses crashed calls. `sparing` and `freely` are exact, and differ only in what they try first. `reusable`: a crashed call may take
 * effect any number of times, so only the answer "no order" is reliable.
 */
export type CrashUse = 'sparing' | 'freely' | 'reusable';

/** When a search pauses, in steps of `RegisterMoves`. */
export type SearchLimits = Readonly<{
  stepsMax: number;
  /** It also pauses after this many steps without progress through the events. */
  patience: number;
}>;

/** How a search ended or paused. A paused search can be resumed. */
export type SearchOutcome = 'order found' | 'no order' | 'stuck' | Limit;

const stepsBetweenLooks = 4_096;

/** What is left to do for an entry of the queue, unless it uses a crashed call; then this is the class, from 0. */
const nothingMore = -1;
const tryCrashedCalls = -2;

/**
 * A search along the events, furthest first, that linearizes calls only when a call that is still owed returns. Legal
 * pending reads and failed cas calls are linearized immediately; `RegisterMoves` generates the other moves. Crashed calls are
 * seldom needed, and there may be thousands, so their moves are only generated when all others have failed.
 */
export class RegisterSearch {
  readonly #timeline: Timeline;
  readonly #moves: RegisterMoves;
  readonly #budget: Budget;
  readonly #task: SearchTask;
  readonly #configurations: Configurations;
  readonly #queue: SearchQueue;
  readonly #used: UsedCrashes;
  /** The current configuration: owed slots, available slots, and the set of crashed calls that it has used. */
  readonly #now: Int32Array;
  #state = 0;
  #isBegun = false;
  #furthest = 0;
  #returned = 0;
  #furthestAtStep = 0;

  constructor(line: Timeline, moves: RegisterMoves, budget: Budget, task: SearchTask) {
    this.#timeline = line;
    this.#moves = moves;
    this.#budget = budget;
    this.#task = task;
    this.#used = new UsedCrashes(line.classNeeds.length, budget);
    this.#configurations = new Configurations(line.slotWords, this.#used, budget);
    this.#queue = new SearchQueue(this.#configurations.words, budget);
    this.#now = task.start.words.slice();
  }

  /** Runs until it finds an order, proves that there is none, or reaches a limit. */
  run({ stepsMax, patience }: SearchLimits): SearchOutcome {
    const moves = this.#moves;
    if (!this.#isBegun && !this.#begin()) return 'memory';
    this.#furthestAtStep = moves.steps;
    for (;;) {
      if (!this.#queue.pop(this.#now)) return 'no order';
      const { event: from, state, rest } = this.#queue;
      this.#state = state;
      const outcome = rest === tryCrashedCalls ? this.#branch(from, true) : this.#visit(from, rest);
      if (outcome === 'known') continue;
      if (outcome !== 'branched') return outcome;
      if (moves.steps % stepsBetweenLooks === 0) {
        const limit = this.#budget.limitReached(this.#returned);
        if (limit !== null) return limit;
      }
      if (moves.steps >= stepsMax) return 'steps';
      if (moves.steps - this.#furthestAtStep >= patience) return 'stuck';
    }
  }

  /** The first event that no order has passed yet. It is a return if there is no order. */
  get furthest(): number {
    return this.#furthest;
  }

  /** The number of calls that returned before that event. */
  get returned(): number {
    return this.#returned;
  }

  /** The values that the register could hold at that event. */
  statesAtFurthest(): ReadonlySet<number> {
    return this.#configurations.statesAt(this.#furthest);
  }

  /** Releases its memory. The search cannot be resumed afterwards. */
  release(): void {
    this.#configurations.release();
    this.#queue.release();
    this.#used.release();
  }

  #begin(): boolean {
    this.#isBegun = true;
    const { event, states, words } = this.#task.start;
    return states.every((state) => this.#queue.push(this.#priority(event, 0), event, state, nothingMore, words));
  }

  /** Goes on from the configuration that was popped, which also uses a crashed call if `rest` is a class. */
  #visit(from: number, rest: number): 'order found' | 'memory' | 'known' | 'branched' {
    const usedAt = 2 * this.#timeline.slotWords;
    if (rest >= 0) {
      this.#now[usedAt] = this.#used.with(this.#now[usedAt] ?? 0, rest);
      if (this.#now[usedAt] === -1) return 'memory';
    }
    const event = this.#advance(from);
    if (event > this.#furthest) this.#goFurther(event);
    if (event >= this.#task.end) return 'order found';
    const memory = this.#configurations.add(event, this.#state, this.#now);
    if (memory === 'new') return this.#branch(event, false);
    if (memory === 'full') return 'memory';
    if (rest >= 0) this.#used.dropLast();
    return 'known';
  }

  /**
   * Crashed calls can make up for nearly any wrong choice, and are then missing where they are needed. So for a sparing search, using one
   * counts as going back by at least as many events as calls overlap, and it first tries the other choices since then.
   */
  #priority(event: number, usedCount: number): number {
    const { start, crashes } = this.#task;
    const { slotWords, crashedCount } = this.#timeline;
    return event - start.event + (crashes === 'sparing' ? 32 * slotWords * (crashedCount + 1 - usedCount) : 0);
  }

  #goFurther(event: number): void {
    const { events } = this.#timeline;
    for (let passed = this.#furthest; passed < event; passed++) this.#returned += (events[passed] ?? 0) & 1;
    this.#furthest = event;
    this.#furthestAtStep = this.#moves.steps;
  }

  /** Advances from `event` while there is no choice. Returns the event that requires a choice, or the end. */
  #advance(event: number): number {
    const { events, place, calls, slotWords } = this.#timeline;
    const { kind, a } = calls;
    const now = this.#now;
    for (; event < this.#task.end; event++) {
      const i = (events[event] ?? 0) >> 1;
      const slot = place[i] ?? 0;
      if (slot < 0) continue;
      const owed = slot >>> 5;
      const available = slotWords + owed;
      const bit = 1 << (slot & 31);
      if (((events[event] ?? 0) & 1) === 1) {
        if ((((now[owed] ?? 0) | (now[available] ?? 0)) & bit) !== 0) break;
        continue;
      }
      const isWrite = kind[i] === registerKind.write;
      const isCas = kind[i] === registerKind.cas;
      if (isWrite || isCas) now[available] = (now[available] ?? 0) | bit;
      else if ((kind[i] === registerKind.read) === (a[i] === this.#state)) continue;
      now[owed] = (now[owed] ?? 0) | bit;
    }
    return event;
  }

  /** Pushes the moves before the return at `event`, the most promising last. */
  #branch(event: number, withCrashed: boolean): 'branched' | 'memory' {
    const { classNeeds, slotWords } = this.#timeline;
    const queue = this.#queue;
    const used = this.#now[2 * slotWords] ?? 0;
    const priority = this.#priority(event, this.#used.sizeOf(used));
    const later = this.#priority(event, this.#used.sizeOf(used) + 1);
    if (withCrashed) this.#used.seek(used);
    else if (classNeeds.length > 0 && !queue.push(later, event, this.#state, tryCrashedCalls, this.#now))
      return 'memory';
    const moves = this.#moves.before(event, this.#state, this.#now, withCrashed ? this.#used.counts : null);
    for (let place = 0; place < moves.length; place++) {
      const move = moves[place];
      if (move === undefined) continue;
      const rest = move.place < 0 && this.#task.crashes !== 'reusable' ? -1 - move.place : nothingMore;
      if (!queue.push(withCrashed ? later : priority, event, move.value, rest, this.#moves.after(move)))
        return 'memory';
    }
    return 'branched';
  }
}

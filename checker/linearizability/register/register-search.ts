import type { Budget, Limit } from '../budget.ts';
import { Configurations } from './configurations.ts';
import { registerKind } from './register-calls.ts';
import type { RegisterMoves } from './register-moves.ts';
import type { SearchStart } from './search-start.ts';
import type { Timeline } from './timeline.ts';

/** The parameters of a search. */
export type SearchTask = Readonly<{
  start: SearchStart;
  /** The search succeeds when it reaches this event. */
  end: number;
  /** Whether crashed calls may take effect any number of times. */
  isCrashReusable: boolean;
}>;

/** When a search pauses, in steps of `RegisterMoves`. */
export type SearchLimits = Readonly<{
  stepsMax: number;
  /** It also pauses after this many steps without progress through the events. */
  patience: number;
}>;

/** How a search ended or paused. A paused search can be resumed. */
export type SearchOutcome = 'order found' | 'no order' | 'stuck' | Limit;

const stepsBetweenLooks = 4_096;

/**
 * A depth-first search along the events that linearizes calls only when a call that is still owed returns. Legal
 * pending reads and failed cas calls are linearized immediately; `RegisterMoves` generates the other moves.
 */
export class RegisterSearch {
  readonly #timeline: Timeline;
  readonly #moves: RegisterMoves;
  readonly #budget: Budget;
  readonly #task: SearchTask;
  readonly #configurations: Configurations;
  readonly #stack: SearchStack;
  /** The current configuration: owed slots, available slots, and the used count of each class. */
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
    this.#configurations = new Configurations(
      { slotWords: line.slotWords, classCount: line.classNeeds.length },
      budget,
    );
    this.#stack = new SearchStack(this.#configurations.words, budget);
    this.#now = task.start.words.slice();
  }

  /** Runs until it finds an order, proves that there is none, or reaches a limit. */
  run({ stepsMax, patience }: SearchLimits): SearchOutcome {
    const moves = this.#moves;
    if (!this.#isBegun && !this.#begin()) return 'memory';
    this.#furthestAtStep = moves.steps;
    for (;;) {
      const from = this.#stack.pop(this.#now);
      if (from === null) return 'no order';
      this.#state = this.#stack.state;
      const event = this.#advance(from);
      if (event > this.#furthest) this.#goFurther(event);
      if (event >= this.#task.end) return 'order found';
      const memory = this.#configurations.add(event, this.#state, this.#now);
      if (memory === 'full') return 'memory';
      if (memory === 'known') continue;
      if (!this.#branch(event)) return 'memory';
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
    this.#stack.release();
  }

  #begin(): boolean {
    this.#isBegun = true;
    const { event, states, words } = this.#task.start;
    return states.every((state) => this.#stack.push(event, state, words));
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

  /** Pushes all possible moves before the return at `event`, the most promising last. Returns false if there is no room. */
  #branch(event: number): boolean {
    for (const move of this.#moves.before(event, this.#state, this.#now, this.#task.isCrashReusable)) {
      if (!this.#stack.push(event, move.value, this.#moves.after(move))) return false;
    }
    return true;
  }
}

const wordsAtFirst = 512;

/** The configurations still to try, each with its event and state, in one array charged to the budget. */
class SearchStack {
  readonly #words: number;
  readonly #budget: Budget;
  #entries: Int32Array = new Int32Array(0);
  #length = 0;
  /** The state of the configuration that was popped last. */
  state = 0;

  constructor(words: number, budget: Budget) {
    this.#words = words;
    this.#budget = budget;
  }

  /** Returns false if there is no room. */
  push(event: number, state: number, words: Int32Array): boolean {
    const length = this.#length + 2 + this.#words;
    if (length > this.#entries.length && !this.#grow(length)) return false;
    this.#entries[this.#length] = event;
    this.#entries[this.#length + 1] = state;
    this.#entries.set(words, this.#length + 2);
    this.#length = length;
    return true;
  }

  /** Pops a configuration, copies its words and returns its event; null if the stack is empty. */
  pop(into: Int32Array): number | null {
    if (this.#length === 0) return null;
    this.#length -= 2 + this.#words;
    for (let word = 0; word < this.#words; word++) into[word] = this.#entries[this.#length + 2 + word] ?? 0;
    this.state = this.#entries[this.#length + 1] ?? 0;
    return this.#entries[this.#length] ?? 0;
  }

  release(): void {
    this.#budget.release(this.#entries.byteLength);
  }

  #grow(length: number): boolean {
    const grownLength = Math.max(wordsAtFirst, 2 * length);
    if (!this.#budget.reserve(4 * grownLength)) return false;
    const grown = new Int32Array(grownLength);
    grown.set(this.#entries);
    this.#budget.release(this.#entries.byteLength);
    this.#entries = grown;
    return true;
  }
}

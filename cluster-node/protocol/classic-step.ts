import type { OpenProposals } from './open-proposals.ts';
import { noRound, type Round } from './round.ts';
import type { Step } from './step.ts';
import type { Value } from './value.ts';

const waitingMax = 10_000;

/** The classic step of a coordinator's round: assigns each command to the next free instance. protocol.md 4.2. */
export class ClassicStep {
  readonly #proposals: OpenProposals;
  /** Commands that arrived while no step of the round accepted commands. */
  readonly #waiting = new Set<Value>();
  #round: Round = noRound;
  #next = 1;

  constructor(proposals: OpenProposals) {
    this.#proposals = proposals;
  }

  /** The instance that the next command gets. */
  get next(): number {
    return this.#next;
  }

  get waiting(): readonly Value[] {
    return [...this.#waiting];
  }

  /** Assigns commands in `round`, to the instances from `next` on. */
  open(round: Round, next: number): void {
    this.#round = round;
    this.#next = next;
  }

  assign(value: Value, step: Step): void {
    const instance = this.#next;
    this.#next += 1;
    this.#proposals.send(instance, this.#round, value, step);
  }

  /** Keeps a command until a step takes it; beyond the limit it is dropped, and its home node offers it again. */
  keepWaiting(value: Value): void {
    if (this.#waiting.size < waitingMax) this.#waiting.add(value);
  }

  takeWaiting(): readonly Value[] {
    const { waiting } = this;
    this.#waiting.clear();
    return waiting;
  }

  assignWaiting(step: Step): void {
    for (const value of this.takeWaiting()) if (!this.#proposals.holds(value)) this.assign(value, step);
  }

  /** `value` is chosen in `instance`. */
  onChosen(instance: number, value: Value): void {
    this.#waiting.delete(value);
    if (instance >= this.#next) this.#next = instance + 1;
  }

  /** The round is over. */
  clear(): void {
    this.#waiting.clear();
  }
}

import type { OpenRound } from './acceptor-rules.ts';
import { byFirst } from './by-first.ts';
import { InstanceMap } from './instance-map.ts';
import type { Value } from './value.ts';

/**
 * The instances in which an acceptor votes for proposals of the open fast round: the next free one, and the one that
 * each value already has. All of it is volatile: losing it in a restart costs speed only. protocol.md 4.3.
 */
export class FastPlaces {
  /** The undecided instance in which each value has had this acceptor's vote. */
  readonly #instanceOf = new Map<Value, number>();
  /** The reverse mapping; a later round may have overwritten the vote itself. */
  readonly #valuesIn = new InstanceMap<Value[]>();
  #any: OpenRound | null = null;
  #next = 1;

  /** The fast round and the first instance of the highest ANY that was received. */
  get any(): OpenRound | null {
    return this.#any;
  }

  /** The instance of the next vote for a new value, unless it is taken. */
  get next(): number {
    return this.#next;
  }

  /** Opens the fast round of an ANY, unless one at least as high was opened. */
  open(any: OpenRound): void {
    if (this.#any !== null && any.round <= this.#any.round) return;
    this.#any = any;
    this.#instanceOf.clear();
    this.#valuesIn.clear();
  }

  /** Never moves back. */
  moveTo(next: number): void {
    this.#next = Math.max(this.#next, next);
  }

  /** Sets the next instance after a vote. */
  continueFrom(next: number): void {
    this.#next = next;
  }

  instanceOf(value: Value): number | undefined {
    return this.#instanceOf.get(value);
  }

  add(value: Value, instance: number): void {
    this.#instanceOf.set(value, instance);
    const values = this.#valuesIn.get(instance);
    if (values === undefined) this.#valuesIn.set(instance, [value]);
    else values.push(value);
  }

  /** `chosen` won `instance`: the other values that were voted for there may get a vote elsewhere. */
  onChosen(instance: number, chosen: Value): void {
    const values = this.#valuesIn.get(instance);
    if (values === undefined) return;
    for (const value of values) {
      if (value !== chosen && this.#instanceOf.get(value) === instance) this.#instanceOf.delete(value);
    }
    this.#valuesIn.delete(instance);
  }

  onApplied(value: Value): void {
    this.#instanceOf.delete(value);
  }

  forgetThrough(instance: number): void {
    this.#valuesIn.deleteThrough(instance);
    for (const [value, place] of this.#instanceOf) if (place <= instance) this.#instanceOf.delete(value);
  }

  /** The values with their instances, in an order that does not depend on arrival. */
  describe(): unknown {
    return [[...this.#instanceOf].sort(byFirst), this.#valuesIn.entries()];
  }
}

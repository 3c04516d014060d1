import type { Op } from '#checker';
import { onlyObject } from '#workloads';

/** Follows a history of queues, and counts the elements that are certainly still in each. */
export class Backlog {
  readonly #counts = new Map<string, number>();

  /** The key of the longest queue; undefined: all may be empty. */
  get longest(): string | undefined {
    return this.#filled().toSorted(([, one], [, other]) => other - one)[0]?.[0];
  }

  /** Whether a dequeue could take the last certain element of all queues. */
  isLast(key: string = onlyObject): boolean {
    return this.#counts.get(key) === 1 && this.#filled().length === 1;
  }

  /** A dequeue counts from its start, until it is known to have taken nothing. */
  take({ f, type, key = onlyObject, value }: Op): void {
    const isReturned = type === 'fail' || (type === 'ok' && value === null);
    const change = f === 'enqueue' ? Number(type === 'ok') : type === 'invoke' ? -1 : Number(isReturned);
    this.#counts.set(String(key), (this.#counts.get(String(key)) ?? 0) + change);
  }

  #filled(): readonly (readonly [string, number])[] {
    return [...this.#counts].filter(([, count]) => count > 0);
  }
}

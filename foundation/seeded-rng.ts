import { hash } from 'node:crypto';
import { invariant } from './invariant.ts';

/** A stream of random numbers. Streams forked by name are independent: draws from one do not affect another. */
export interface Rng {
  fork(name: string): Rng;
  /** A whole number from `min` to `max`, both included. */
  int(min: number, max: number): number;
  /** From 0 (included) to 1 (excluded). */
  fraction(): number;
  /** A random member of `items`. @throws InvariantViolation if `items` is empty */
  pick<T>(items: readonly T[]): T;
  shuffled<T>(items: readonly T[]): T[];
}

/** The root of all random streams of a run. The same seed and fork names give the same numbers on every machine. */
export function seededRng(seed: number): Rng {
  return new SeededRng(String(seed));
}

class SeededRng implements Rng {
  readonly #path: string;
  readonly #bits: Xoroshiro128Plus;

  /** @param path names the stream, for example `7/schedule/targets`; the first part is the run's seed */
  constructor(path: string) {
    this.#path = path;
    this.#bits = new Xoroshiro128Plus(path);
  }

  fork(name: string): Rng {
    return new SeededRng(`${this.#path}/${name}`);
  }

  int(min: number, max: number): number {
    const size = max - min + 1;
    invariant(Number.isSafeInteger(min) && size >= 1 && size <= Number.MAX_SAFE_INTEGER, 'a range has a whole number', {
      min,
      max,
    });
    return min + (size <= 2 ** 32 ? this.#below(size) : this.#belowWide(size));
  }

  fraction(): number {
    const high = this.#bits.next() & 0x3ff_ffff;
    return (high * 2 ** 27 + (this.#bits.next() & 0x7ff_ffff)) * 2 ** -53;
  }

  pick<T>(items: readonly T[]): T {
    invariant(items.length > 0, 'there is something to pick from');
    return items[this.int(0, items.length - 1)] as T; // in range; a member may itself be undefined
  }

  shuffled<T>(items: readonly T[]): T[] {
    const left = [...items];
    const shuffled: T[] = [];
    while (left.length > 0) shuffled.push(...left.splice(this.int(0, left.length - 1), 1));
    return shuffled;
  }

  /**
   * A number from 0 to `size` - 1, with `size` up to 2^32. Draws again where the remainder would favour small numbers.
   */
  #below(size: number): number {
    const fair = Math.floor(2 ** 32 / size) * size;
    let drawn = this.#bits.next() + 2 ** 31;
    while (drawn >= fair) drawn = this.#bits.next() + 2 ** 31;
    return drawn % size;
  }

  /** Like `#below`, for a `size` above 2^32, which is drawn in two halves. */
  #belowWide(size: number): number {
    const highSize = Math.floor(size / 2 ** 32) + 1;
    for (;;) {
      const drawn = this.#below(highSize) * 2 ** 32 + this.#below(2 ** 32);
      if (drawn < size) return drawn;
    }
  }
}

/**
 * The generator xoroshiro128+ by Blackman and Vigna, with the lower halves of its 64-bit words. It is implemented here
 * because the node under test uses this folder and has no packages.
 */
class Xoroshiro128Plus {
  #high0: number;
  #low0: number;
  #high1: number;
  #low1: number;

  /** The state is a hash of the path, so forks do not depend on draws or on their order. */
  constructor(path: string) {
    // A run forks a stream for each operation, and a string is made several times faster than a buffer.
    const digest = hash('sha256', path, 'binary');
    this.#high0 = wordAt(digest, 0);
    this.#low0 = wordAt(digest, 4);
    this.#high1 = wordAt(digest, 8);
    this.#low1 = wordAt(digest, 12);
  }

  /** A whole number from -2^31 to 2^31 - 1. */
  next(): number {
    const high = this.#high0;
    const low = this.#low0;
    const drawn = (low + this.#low1) | 0;
    const lowMixed = this.#low1 ^ low;
    const highMixed = this.#high1 ^ high;
    this.#low0 = (low << 24) ^ (high >>> 8) ^ lowMixed ^ (lowMixed << 16);
    this.#high0 = (high << 24) ^ (low >>> 8) ^ highMixed ^ ((highMixed << 16) | (lowMixed >>> 16));
    this.#low1 = (highMixed << 5) ^ (lowMixed >>> 27);
    this.#high1 = (lowMixed << 5) ^ (highMixed >>> 27);
    return drawn;
  }
}

/** The four bytes from `at` on as a signed number, lowest byte first. Each character of `bytes` is one byte. */
function wordAt(bytes: string, at: number): number {
  return (
    bytes.charCodeAt(at) |
    (bytes.charCodeAt(at + 1) << 8) |
    (bytes.charCodeAt(at + 2) << 16) |
    (bytes.charCodeAt(at + 3) << 24)
  );
}

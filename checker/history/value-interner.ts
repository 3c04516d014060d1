import { ColumnMemory } from './column-memory.ts';
import { HistoryError } from './history-error.ts';

/** Deeper values would exhaust the stack of recursive functions. */
export const depthMax = 100;

/**
 * Stores equal JSON values once and gives each an index in `values`, starting at 0. Field order does not matter. Lookup
 * uses a hash table in typed arrays, whose memory is counted. A `Map` of millions of values could exceed the thread's
 * memory in one step, which kills the whole process. Cost: the size of the value.
 */
export class ValueInterner<Value = unknown> {
  readonly values: Value[] = [];
  readonly #memory: ColumnMemory;
  /** Open addressing with linear probing: value indices (-1: free), and their hashes. */
  #slots: Int32Array = new Int32Array(1024).fill(-1);
  #hashes: Int32Array = new Int32Array(1024);
  #hashedCount = 0;
  /** The indices of small whole numbers (-1: none). They usually count up, so this array is in the processor's cache. */
  #ofSmall: Int32Array = new Int32Array(1024).fill(-1);
  /** The least whole number in the hash table. `#ofSmall` must end before it. */
  #hashedMin = Number.POSITIVE_INFINITY;
  #ofNull = -1;

  /** `memory` counts the index. Default: not counted. */
  constructor(memory: ColumnMemory = new ColumnMemory()) {
    this.#memory = memory;
  }

  /** @throws HistoryError if the value is not JSON, cannot be stored exactly, or exceeds the memory limit */
  place(value: Value): number {
    if (value === null) return this.#ofNull >= 0 ? this.#ofNull : (this.#ofNull = this.values.push(value) - 1);
    if (typeof value !== 'number' || value < 0 || (value | 0) !== value) return this.#placeByHash(value);
    if (value >= this.#ofSmall.length && !this.#growSmall(value)) return this.#placeByHash(value);
    const place = this.#ofSmall[value] ?? -1;
    return place >= 0 ? place : (this.#ofSmall[value] = this.values.push(value) - 1);
  }

  /** Makes room for `number`, unless most of the array would be empty. */
  #growSmall(number: number): boolean {
    const old = this.#ofSmall;
    const length = Math.max(2 * old.length, number + 1);
    if (length > this.#hashedMin || number > 4 * this.values.length + 1024) {
      this.#hashedMin = Math.min(this.#hashedMin, number);
      return false;
    }
    this.#memory.take(length * old.BYTES_PER_ELEMENT);
    this.#ofSmall = new Int32Array(length).fill(-1);
    this.#ofSmall.set(old);
    this.#memory.release(old.byteLength);
    return true;
  }

  #placeByHash(value: Value): number {
    const hash = hashOf(value, 0);
    let slot = this.#slotFrom(hash);
    for (; ; slot = (slot + 1) & (this.#slots.length - 1)) {
      const place = this.#slots[slot] ?? -1;
      if (place < 0) break;
      if (this.#hashes[slot] === hash && areEqual(this.values[place], value)) return place;
    }
    const place = this.values.push(value) - 1;
    this.#slots[slot] = place;
    this.#hashes[slot] = hash;
    if (2 * ++this.#hashedCount > this.#slots.length) this.#grow();
    return place;
  }

  #slotFrom(hash: number): number {
    return (hash ^ (hash >>> 15)) & (this.#slots.length - 1);
  }

  #grow(): void {
    const slots = this.#slots;
    const hashes = this.#hashes;
    const bytes = slots.byteLength + hashes.byteLength;
    this.#memory.take(2 * bytes);
    this.#slots = new Int32Array(2 * slots.length).fill(-1);
    this.#hashes = new Int32Array(2 * slots.length);
    for (let old = 0; old < slots.length; old += 1) {
      const place = slots[old] ?? -1;
      if (place < 0) continue;
      const hash = hashes[old] ?? 0;
      let slot = this.#slotFrom(hash);
      while ((this.#slots[slot] ?? -1) >= 0) slot = (slot + 1) & (this.#slots.length - 1);
      this.#slots[slot] = place;
      this.#hashes[slot] = hash;
    }
    this.#memory.release(bytes);
  }
}

function assertScalar(value: unknown): void {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return;
  if (typeof value === 'number' && (Number.isSafeInteger(value) || (Number.isFinite(value) && value % 1 !== 0))) return;
  throw new HistoryError(
    'HISTORY_MALFORMED',
    `expected whole numbers between -(2^53 - 1) and 2^53 - 1, which are exact, found ${typeof value === 'number' || typeof value === 'bigint' ? value : typeof value}`,
  );
}

const float = new Float64Array(1);
const floatBits = new Int32Array(float.buffer);

/** Equal values have equal hashes. @throws HistoryError if the value is not JSON or is nested too deeply */
function hashOf(value: unknown, depth: number): number {
  if (depth > depthMax) {
    throw new HistoryError('HISTORY_MALFORMED', `expected values nested at most ${depthMax} deep, found a deeper one`);
  }
  if (typeof value === 'number') {
    assertScalar(value);
    if ((value | 0) === value) return mixed(1, value | 0);
    float[0] = value;
    return mixed(floatBits[0] ?? 0, floatBits[1] ?? 0);
  }
  if (typeof value === 'string') {
    let hash = 2;
    for (let index = 0; index < value.length; index += 1) hash = (Math.imul(hash, 31) + value.charCodeAt(index)) | 0;
    return mixed(3, hash);
  }
  if (Array.isArray(value)) {
    let hash = 5;
    for (let index = 0; index < value.length; index += 1) hash = mixed(hash, hashOf(value[index], depth + 1));
    return hash;
  }
  if (typeof value === 'object' && value !== null) {
    let hash = 7;
    // A sum, because the order of fields does not matter.
    for (const [name, field] of Object.entries(value))
      hash = (hash + mixed(hashOf(name, 0), hashOf(field, depth + 1))) | 0;
    return mixed(11, hash);
  }
  assertScalar(value);
  return value === null ? 13 : value === true ? 17 : 19;
}

function mixed(a: number, b: number): number {
  const product = Math.imul(a ^ (b + 0x9e3779b9), 0x85ebca6b);
  return Math.imul(product ^ (product >>> 13), 0xc2b2ae35) ^ (product >>> 16);
}

/** Whether two JSON values are equal, ignoring the order of object fields. */
export function areEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a)) {
    if (!Array.isArray(b) || a.length !== b.length) return false;
    for (let index = 0; index < a.length; index += 1) if (!areEqual(a[index], b[index])) return false;
    return true;
  }
  if (Array.isArray(b)) return false;
  const fields = new Map(Object.entries(b));
  const entries = Object.entries(a);
  return (
    entries.length === fields.size &&
    entries.every(([name, field]) => fields.has(name) && areEqual(field, fields.get(name)))
  );
}

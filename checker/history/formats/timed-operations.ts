import { functionKind } from '../fields/function-kinds.ts';
import type { ProcessName } from '../process-numbers.ts';
import type { TableBuilder } from '../table-builder.ts';
import { atPosition, malformed, type Position } from './position.ts';
import { printed } from './printed.ts';

/** An operation that the source records as a single entry with start and end times. */
export type TimedOperation = Readonly<{
  /** Null: the source names no processes. */
  process: ProcessName | null;
  f: string;
  key?: string | number | null;
  input: unknown;
  output: unknown;
  /** `info`: the operation may have taken effect, and its end time is ignored. */
  type: 'ok' | 'fail' | 'info';
  /** Any unit, the same for all operations. */
  start: bigint;
  end: bigint;
  place: Position;
}>;

type Event = Readonly<{ operation: TimedOperation; time: bigint; isStart: boolean; id: number }>;

/**
 * Sorts operations with start and end times into time order. If one ends exactly when another begins, they are
 * concurrent, as in Porcupine. All operations stay in memory until the end of the file.
 */
export class TimedOperations {
  readonly #events: Event[] = [];
  readonly #hasOwnStart: boolean;
  #count = 0;

  /** `hasOwnStart`: registers may have an unrecorded initial value. */
  constructor({ hasOwnStart }: Readonly<{ hasOwnStart: boolean }>) {
    this.#hasOwnStart = hasOwnStart;
  }

  /** @throws HistoryError HISTORY_MALFORMED if the operation ends before it begins */
  add(operation: TimedOperation): void {
    const { type, start, end, place } = operation;
    const id = this.#count++;
    this.#events.push({ operation, time: start, isStart: true, id });
    if (type === 'info') return;
    if (end < start) throw malformed(place, 'an operation that ends after it begins', 'an earlier end');
    this.#events.push({ operation, time: end, isStart: false, id });
  }

  /**
   * @returns for each row, the number of its operation in the order of `add`; -1 for the write of an initial value
   * @throws HistoryError with the location of the operation
   */
  addTo(builder: TableBuilder): readonly number[] {
    if (this.#hasOwnStart) this.#writeInitialValues(builder);
    const lanes = new Lanes();
    const events = this.#events.toSorted(inTime);
    const ids = Array.from({ length: builder.size }, () => -1);
    const hasPairs = areReadsKeyed(events.flatMap(({ operation, isStart }) => (isStart ? operation : [])));
    for (const { operation, isStart, id } of events) {
      const { f, key = null, output, type, place } = operation;
      const input = !hasPairs && Array.isArray(operation.input) && isAsking(f) ? null : operation.input;
      if (isStart) ids.push(id);
      try {
        if (isStart) builder.invoke({ process: lanes.take(operation), f, key, value: input });
        else builder.complete({ process: lanes.release(operation), type, f, key, value: output });
      } catch (error) {
        throw atPosition(place, error);
      }
    }
    return ids;
  }

  /**
   * Go programs give a register an initial value, often 0, and do not record it. If the reads of a register return
   * exactly one value that was never written, it must be the initial value, so a write of it is inserted first.
   */
  #writeInitialValues(builder: TableBuilder): void {
    const written = new Set<string>();
    const unwritten = new Map<string, Map<string, TimedOperation>>();
    const operations = this.#events.filter(({ isStart }) => isStart).map(({ operation }) => operation);
    for (const { f, key, input } of operations) if (f === 'write') written.add(printed([key ?? null, input]));
    for (const operation of operations) {
      const { f, key, output, type } = operation;
      if (f !== 'read' || type !== 'ok' || output === null) continue;
      const value = printed([key ?? null, output]);
      if (written.has(value)) continue;
      const register = printed(key ?? null);
      unwritten.set(register, (unwritten.get(register) ?? new Map<string, TimedOperation>()).set(value, operation));
    }
    for (const values of unwritten.values()) {
      const [first] = values.values();
      if (values.size !== 1 || first === undefined) continue;
      const { key = null, output } = first;
      const process = `initial value${key === null ? '' : ` of ${key}`}`;
      builder.invoke({ process, f: 'write', key, value: output });
      builder.complete({ process, type: 'ok', f: 'write', key, value: output });
      const subject = key === null ? 'The register' : `Register ${key}`;
      builder.note(
        `${subject} is assumed to hold ${printed(output)} initially, because that value was read but never written.`,
      );
    }
  }
}

function isAsking(f: string): boolean {
  return functionKind(f) === 'read' || functionKind(f) === 'take';
}

function inTime(one: Event, other: Event): number {
  if (one.time !== other.time) return one.time < other.time ? -1 : 1;
  return Number(other.isStart) - Number(one.isStart);
}

/** Assigns a process to each running operation: the one that the source names, or another if that one is busy. */
class Lanes {
  readonly #busy = new Map<ProcessName | null, (TimedOperation | undefined)[]>();

  take(operation: TimedOperation): ProcessName {
    const { process } = operation;
    const lanes = this.#busy.get(process) ?? [];
    this.#busy.set(process, lanes);
    const free = lanes.indexOf(undefined);
    const lane = free < 0 ? lanes.length : free;
    lanes[lane] = operation;
    return nameOf(process, lane);
  }

  release(operation: TimedOperation): ProcessName {
    const lanes = this.#busy.get(operation.process) ?? [];
    const lane = lanes.indexOf(operation);
    lanes[lane] = undefined;
    return nameOf(operation.process, lane);
  }
}

function nameOf(process: ProcessName | null, lane: number): ProcessName {
  if (process === null) return lane;
  return lane === 0 ? process : `${process} (${lane + 1})`;
}

/** A read that returns two elements has a key only if all answered reads and most other operations are pairs. */
function areReadsKeyed(operations: readonly TimedOperation[]): boolean {
  let [paired, bare] = [0, 0];
  for (const { f, input, type } of operations) {
    const isPair = Array.isArray(input) && (input.length === 2 || (f === 'cas' && input.length === 3));
    if (isPair) paired += Number(!isAsking(f));
    else if (isAsking(f) && type === 'ok') return false;
    else bare += 1 - Number(isAsking(f) || (type === 'fail' && (input ?? null) === null));
  }
  return bare === 0 || paired > bare;
}

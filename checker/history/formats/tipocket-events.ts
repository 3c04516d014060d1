import { plainOperation, processOf } from './interval-record.ts';
import { malformed, type Place } from './place.ts';
import { type Fields, plainFields } from './plain-fields.ts';
import { printed } from './printed.ts';
import type { TimedOperation, TimedOperations } from './timed-operations.ts';

/** Whether a record is an event of TiPocket's recorder: `{"action":"invoke","proc":1,"data":{"Op":1,"Value":15}}`. */
export function isTipocketEvent(record: unknown): boolean {
  return typeof record === 'object' && record !== null && 'action' in record && 'proc' in record;
}

type Begun = Readonly<{ request: Fields; start: bigint; place: Place }>;

/** Pairs the events of TiPocket's recorder, which are in time order. State `dump` events are skipped. */
export class TipocketEvents {
  readonly #operations: TimedOperations;
  readonly #running = new Map<TimedOperation['process'], Begun>();
  #time = 0n;

  constructor(operations: TimedOperations) {
    this.#operations = operations;
  }

  /** @throws HistoryError with the location of the event */
  add(record: unknown, place: Place): void {
    const { action, proc, data } = plainFields(record) ?? {};
    if (action === 'dump') return;
    const process = processOf(proc, place);
    const fields = plainFields(data);
    if (fields === null || (action === 'invoke' && !('op' in fields))) {
      throw malformed(place, 'TiPocket\'s operations on a register, with "Op" 0 (read) or 1 (write)', printed(data));
    }
    this.#time += 1n;
    const begun = this.#running.get(process);
    if (action === 'invoke') {
      if (begun !== undefined) throw malformed(place, `the return of process ${String(process)}`, 'another invocation');
      this.#running.set(process, { request: fields, start: this.#time, place });
      return;
    }
    if (action !== 'return') throw malformed(place, '"action": "invoke", "return" or "dump"', printed(action));
    if (begun === undefined) throw malformed(place, `an invocation of process ${String(process)}`, 'a return');
    this.#running.delete(process);
    this.#operations.add(operationOf(process, begun, { fields, end: this.#time }));
  }

  /** Adds the operations that never returned. */
  end(): void {
    for (const [process, begun] of this.#running) {
      this.#operations.add(operationOf(process, begun, { fields: { unknown: true }, end: this.#time }));
    }
  }
}

function operationOf(
  process: TimedOperation['process'],
  { request, start, place }: Begun,
  { fields, end }: Readonly<{ fields: Fields; end: bigint }>,
): TimedOperation {
  const outcome = { ...fields, output: fields['value'] };
  return { ...plainOperation(outcome, request, place), process, start, end, place };
}

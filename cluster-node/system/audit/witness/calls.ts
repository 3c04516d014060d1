import type { Op } from '#checker';
import { jsonOrNull, numberOfPadded } from '#foundation';
import { type ClientNumbers, clientOfProcess } from '#harness/run';
import type { AsTransaction } from '../../data-types.ts';

/**
 * An operation of the history with its end.
 */
export type Call = Readonly<{
  /** Its position among all calls, from 0. What is known about the calls of a long run is kept in typed arrays, at this position. */
  place: number;
  invoke: Op;
  end: Op | null;
  /** How the node performs it, if the witness has no rules of its own for its workload. */
  declared?: AsTransaction;
}>;

/**
 * The operations of a history by name, in the order in which they began. A name has the client, and the number of operations that it had
 * begun. `numbers`: absent where each process is a client.
 */
export function callsByName(
  ops: readonly Op[],
  numbers?: ClientNumbers,
  declaredFor: (invoke: Op) => AsTransaction | null = () => null,
): ReadonlyMap<string, Call> {
  const calls = new Map<string, Call>();
  const begun = new Map<number, number>();
  const open = new Map<number, { end: Op | null }>();
  for (const op of ops) {
    const { process, type } = op;
    if (process === 'nemesis') continue;
    if (type === 'invoke') {
      const client = numbers === undefined ? process : clientOfProcess(process, numbers);
      const number = (begun.get(client) ?? 0) + 1;
      begun.set(client, number);
      const declared = declaredFor(op);
      const place = calls.size;
      const call = declared === null ? { place, invoke: op, end: null } : { place, invoke: op, end: null, declared };
      calls.set(`${client}/${number}`, call);
      open.set(process, call);
    } else {
      const call = open.get(process);
      if (call !== undefined) call.end = op;
    }
  }
  return calls;
}

/** A command as the nodes received it from a client of the run. */
export type SeenCommand = Readonly<{ name: string; request: string }>;

/** Reads a value of the log; null: it is not from a client of the run. */
export function seenCommand(value: string): SeenCommand | null {
  const fields = fieldsOf(value);
  const name = nameIn(fields);
  if (name === null) return null;
  const request = fields.slice(3);
  // the history records padded values as their numbers
  return { name, request: JSON.stringify(request[0] === 'txn' ? request : request.map(numberInValue)) };
}

/** The operation that a value of the log belongs to; undefined: there is none. */
export function callOf(value: string, calls: ReadonlyMap<string, Call>): Call | undefined {
  return calls.get(nameIn(fieldsOf(value)) ?? '');
}

function fieldsOf(value: string): readonly unknown[] {
  const fields = value.startsWith('["') ? jsonOrNull(value) : null;
  return Array.isArray(fields) ? fields : [];
}

function nameIn([client, sequence]: readonly unknown[]): string | null {
  const process = typeof client === 'string' ? /\/(\d+)$/.exec(client)?.[1] : undefined;
  return process === undefined ? null : `${process}/${String(sequence)}`;
}

/** The first two fields are the function and the key. */
function numberInValue(field: unknown, place: number): unknown {
  return place < 2 ? field : numberOfPadded(field);
}

/** Whether a node got the operation as `request`. */
export function isRequestOf({ f, key, value }: Pick<Op, 'f' | 'key' | 'value'>, request: string): boolean {
  if (f === 'cas' && Array.isArray(value)) return request === JSON.stringify([f, key, ...value]);
  if (f === 'txn') return request === JSON.stringify([f, value]);
  if (!request.startsWith('["txn"')) return request === JSON.stringify(f === 'read' ? [f, key] : [f, key, value]);
  // Operations on other data types become transactions on their key, or on the parts of it. A single object is named after its type.
  const [, micros]: unknown[] = JSON.parse(request);
  const keys = Array.isArray(micros)
    ? micros.map((micro: unknown) => (Array.isArray(micro) ? String(micro[1]) : ''))
    : [];
  const objects = key === undefined ? ['set', 'queue', 'lock'] : [key];
  const isOnKey = objects.some((object) => keys.every((name) => name === object || name.startsWith(`${object}/`)));
  return isOnKey && leavesOf(value).every((leaf) => request.includes(leaf));
}

/** The scalars in a value, as they are in JSON without quotes. */
function leavesOf(value: unknown): readonly string[] {
  if (value === null || value === undefined) return [];
  return typeof value === 'object'
    ? Object.values(value).flatMap(leavesOf)
    : [JSON.stringify(value).replaceAll('"', '')];
}

/** The operation in a sentence, for example `operation 17 (write r1 5)`. */
export function callText({ invoke: { index, f, key, value } }: Call): string {
  const operands = [key, f === 'read' ? undefined : JSON.stringify(value)].filter((part) => part !== undefined);
  return `operation ${index} (${[f, ...operands].join(' ')})`;
}

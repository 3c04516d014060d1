import type { Op } from '#checker';
import { jsonOrNull, numberOfPadded } from '#foundation';
import { type ClientNumbers, clientOfProcess } from '#harness/run';
import type { AsTransaction } from '../../data-types.ts';

/**
 * An operation of the history with its expected sequence number. `name` identifies it: the client, and the number of operations that it had
 * begun.
 */
export type Call = Readonly<{
  name: string;
  invoke: Op;
  end: Op | null;
  /** How the node performs it, if the witness has no rules of its own for its workload. */
  declared?: AsTransaction;
}>;

/** The operations of a history by name, in the order in which they began. `numbers`: absent where each process is a client. */
export function callsByName(
  ops: readonly Op[],
  numbers?: ClientNumbers,
  declaredFor: (invoke: Op) => AsTransaction | null = () => null,
): ReadonlyMap<string, Call> {
  const calls = new Map<string, Call>();
  const begun = new Map<number, number>();
  const open = new Map<number, Call>();
  for (const op of ops) {
    const { process, type } = op;
    if (process === 'nemesis') continue;
    if (type === 'invoke') {
      const client = numbers === undefined ? process : clientOfProcess(process, numbers);
      const number = (begun.get(client) ?? 0) + 1;
      begun.set(client, number);
      const declared = declaredFor(op);
      const call = { name: `${client}/${number}`, invoke: op, end: null, ...(declared !== null && { declared }) };
      calls.set(call.name, call);
      open.set(process, call);
    } else {
      const call = open.get(process);
      if (call !== undefined) calls.set(call.name, { ...call, end: op });
    }
  }
  return calls;
}

/** A command as the nodes received it from a client of the run. */
export type SeenCommand = Readonly<{ name: string; request: string }>;

/** Reads a value of the log; null: it is not from a client of the run. */
export function seenCommand(value: string): SeenCommand | null {
  if (!value.startsWith('["')) return null;
  const fields = jsonOrNull(value);
  if (!Array.isArray(fields)) return null;
  const [client, sequence, , ...request]: unknown[] = fields;
  const process = typeof client === 'string' ? /\/(\d+)$/.exec(client)?.[1] : undefined;
  // the history records padded values as their numbers
  const reported = request[0] === 'txn' ? request : request.map(numberInValue);
  return process === undefined ? null : { name: `${process}/${String(sequence)}`, request: JSON.stringify(reported) };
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

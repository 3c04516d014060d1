import { assertNever, isCount, jsonOrNull } from '#foundation';
import type { ClientRequest, KeyValueOperation, Scalar } from '../client-protocol.ts';
import { asValue, type Value } from '../protocol/value.ts';
import { parseAnyTransaction } from './transaction.ts';

/** An operation with the client and the sequence number that identify it, so that it is executed at most once. */
export type Command = Omit<ClientRequest, 'kind' | 'id'>;

/** Encodes a command as a value for the log: a JSON array, because thousands of them are held in memory. */
export function encodeCommand(command: Command): Value {
  const { client, sequence, acknowledged, operation } = command;
  return asValue(JSON.stringify([client, sequence, acknowledged, operation.f, ...operandsOf(operation)]));
}

function operandsOf(operation: KeyValueOperation): readonly unknown[] {
  switch (operation.f) {
    case 'read':
      return [operation.key];
    case 'write':
      return [operation.key, operation.value];
    case 'cas':
      return [operation.key, operation.from, operation.to];
    case 'txn':
      return [operation.micros];
    default:
      return assertNever(operation);
  }
}

/**
 * The number of decoded commands in the cache. A command is decoded many times between its proposal and its execution.
 */
const decodedMax = 2_048;
const decoded = new Map<Value, Command | null>();
/** The latest result, because most commands are decoded several times in a row. */
let lastValue: Value | null = null;
let lastCommand: Command | null = null;

/** Decodes a value; null: it is the no-op, or not a command of this state machine. */
export function decodeCommand(value: Value): Command | null {
  if (value === lastValue) return lastCommand;
  let command = decoded.get(value);
  if (command === undefined) {
    command = commandIn(value);
    if (decoded.size >= decodedMax) decoded.clear();
    decoded.set(value, command);
  }
  lastValue = value;
  lastCommand = command;
  return command;
}

function commandIn(value: Value): Command | null {
  if (value === '') return null;
  const fields = jsonOrNull(value);
  if (!Array.isArray(fields)) return null;
  const [client, sequence, acknowledged, f]: unknown[] = fields;
  if (typeof client !== 'string' || !isCount(sequence) || !isCount(acknowledged)) return null;
  const operation = operationOf(f, fields.slice(4));
  return operation === null ? null : { client, sequence, acknowledged, operation };
}

/** Parses an operation from untrusted operands; null: they are invalid. */
export function operationOf(f: unknown, operands: readonly unknown[]): KeyValueOperation | null {
  const [key, first, second] = operands;
  if (f === 'txn') {
    const parsed = parseAnyTransaction(operands[0]);
    return parsed.kind === 'transaction' ? { f, micros: parsed.micros } : null;
  }
  if (typeof key !== 'string') return null;
  if (f === 'read') return { f, key };
  if (f === 'write' && isScalar(first)) return { f, key, value: first };
  if (f === 'cas' && isScalar(first) && isScalar(second)) return { f, key, from: first, to: second };
  return null;
}

/** `1e999` is valid JSON, but parses to a number that cannot be serialized again. */
export function isScalar(value: unknown): value is Scalar {
  return value === null || typeof value === 'string' || Number.isFinite(value) || typeof value === 'boolean';
}

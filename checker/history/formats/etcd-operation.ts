import { malformed, type Place } from './place.ts';
import { type Fields, plainFields, type Told } from './plain-fields.ts';
import { printed } from './printed.ts';

const requestTypes: ReadonlySet<unknown> = new Set([
  'range',
  'txn',
  'leaseGrant',
  'leaseRevoke',
  'defragment',
  'compact',
]);

/** Whether an operation's input is a request from etcd's robustness tests. Field names are lowercase. */
export function isEtcdRequest(request: Fields): boolean {
  return requestTypes.has(request['type']);
}

/**
 * Converts a request from etcd's robustness tests to a read or a write of one key. A deleted key holds null.
 * Conditions, key ranges, multi-operation requests and leases need a full model of etcd, so they are rejected with an
 * error that names them.
 * @throws HistoryError HISTORY_MALFORMED
 */
export function etcdOperation(input: unknown, output: unknown, place: Place): Told {
  const request = plainFields(input) ?? {};
  const response = plainFields(output) ?? {};
  const type = outcomeOf(response);
  const refused = (what: string): Error =>
    malformed(place, 'etcd requests that read, put or delete one key', `${what} in ${printed(input)}`);
  if (request['type'] === 'range') {
    return readOf(plainFields(request['range']) ?? {}, response['range'], type, refused);
  }
  if (request['type'] !== 'txn') throw refused(`"${String(request['type'])}"`);
  const txn = plainFields(request['txn']) ?? {};
  if (isFull(txn['conditions'])) throw refused('conditions');
  const [operation, ...others] = listOf(txn['operationsonsuccess']);
  const fields = plainFields(operation);
  if (fields === null || others.length > 0) throw refused(`${others.length + Number(fields !== null)} operations`);
  if (fields['type'] === 'range-operation') {
    const results = listOf((plainFields(response['txn']) ?? {})['results']);
    return readOf(plainFields(fields['range']) ?? {}, results[0], type, refused);
  }
  const isPut = fields['type'] === 'put-operation';
  const { key, value, leaseid = 0 } = plainFields(fields[isPut ? 'put' : 'delete']) ?? {};
  if (typeof key !== 'string' || (!isPut && fields['type'] !== 'delete-operation')) throw refused('an operation');
  if (leaseid !== 0) throw refused('a lease');
  const written = isPut ? textOf(value) : null;
  return { f: 'write', key, input: written, output: written, type: type === 'fail' ? 'info' : type };
}

function readOf(range: Fields, answer: unknown, type: Told['type'], refused: (what: string) => Error): Told {
  const { start: key = range['key'], end = '', revision = 0 } = range;
  if (typeof key !== 'string') throw refused('no key');
  if (end !== '' || range['withprefix'] === true) throw refused('a range of keys');
  if (revision !== 0) throw refused('an old revision');
  const [found] = listOf((plainFields(answer) ?? {})['kvs']);
  const value = found === undefined ? null : textOf((plainFields(found) ?? {})['value']);
  return { f: 'read', key, input: null, output: value, type: type === 'info' ? 'fail' : type };
}

/** A persisted request whose response was lost is `info`, because its end time is unknown. */
function outcomeOf({ error = '', persisted = false, clienterror = '' }: Fields): Told['type'] {
  if (clienterror !== '') return 'fail';
  return error === '' && persisted === false ? 'ok' : 'info';
}

/** Reads `{Value: "1"}`. For a long value, the tests store only its hash. */
function textOf(value: unknown): string {
  const fields = plainFields(value);
  if (fields === null) return typeof value === 'string' ? value : '';
  const { value: text = '', hash = 0 } = fields;
  return hash === 0 ? String(text) : `hash ${String(hash)}`;
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

function isFull(value: unknown): boolean {
  return listOf(value).length > 0;
}

import { itemsOf } from '#foundation';
import { type Fields, type OperationFields, plainFields } from './plain-fields.ts';
import { malformed, type Position } from './position.ts';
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

/** @throws HistoryError HISTORY_MALFORMED if the record is from a `watch.json` of etcd's robustness tests */
export function refuseEtcdWatch(record: unknown, place: Position): void {
  const { request, responses } = plainFields(record) ?? {};
  if (plainFields(request)?.['key'] === undefined || responses === undefined) return;
  const remedy = 'Check the files operations.json, or convert the events to "publish" and "watch" for --model watch';
  throw malformed(place, 'operations', 'a watch report of etcd, which is not read', remedy);
}

/** What a response says besides the value. Null: it does not say. `deleted`: the number of keys. */
export type EtcdRevisions = Readonly<{ revision: number | null; modRevision: number | null; deleted: number | null }>;

/** The revisions in the response to a request that `etcdOperation` accepts. */
export function etcdRevisions(output: unknown): EtcdRevisions {
  const { revision, range, txn } = plainFields(output) ?? {};
  const { kvs, deleted } = plainFields(range ?? itemsOf(plainFields(txn)?.['results'])[0]) ?? {};
  const known = (value: unknown): number | null => (typeof value === 'number' && value > 0 ? value : null);
  return {
    revision: known(revision),
    modRevision: known(plainFields(itemsOf(kvs)[0])?.['modrevision']),
    deleted: typeof deleted === 'number' ? deleted : null,
  };
}

/**
 * Converts a request from etcd's robustness tests to a read or a write of one key. A deleted key holds null.
 * Conditions, key ranges, multi-operation requests and leases need a full model of etcd, so they are rejected with an
 * error that names them.
 * @throws HistoryError HISTORY_MALFORMED
 */
export function etcdOperation(input: unknown, output: unknown, place: Position): OperationFields {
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
  if (plainFields(response['txn'])?.['failure'] === true) throw refused('a failed condition');
  const [operation, ...others] = itemsOf(txn['operationsonsuccess']);
  const fields = plainFields(operation);
  if (fields === null || others.length > 0) throw refused(`${others.length + Number(fields !== null)} operations`);
  if (fields['type'] === 'range-operation') {
    const results = itemsOf((plainFields(response['txn']) ?? {})['results']);
    return readOf(plainFields(fields['range']) ?? {}, results[0], type, refused);
  }
  const isPut = fields['type'] === 'put-operation';
  const { key, value, leaseid = 0 } = plainFields(fields[isPut ? 'put' : 'delete']) ?? {};
  if (typeof key !== 'string' || (!isPut && fields['type'] !== 'delete-operation')) throw refused('an operation');
  if (leaseid !== 0) throw refused('a lease');
  const written = isPut ? textOf(value) : null;
  return { f: 'write', key, input: written, output: written, type: type === 'fail' ? 'info' : type };
}

function readOf(
  range: Fields,
  answer: unknown,
  type: OperationFields['type'],
  refused: (what: string) => Error,
): OperationFields {
  const { start: key = range['key'], end = '', revision = 0 } = range;
  if (typeof key !== 'string') throw refused('no key');
  if (end !== '' || range['withprefix'] === true) throw refused('a range of keys');
  if (revision !== 0) throw refused('an old revision');
  const [found, second] = itemsOf((plainFields(answer) ?? {})['kvs']);
  if (second !== undefined || (plainFields(found)?.['key'] ?? key) !== key)
    throw refused('a response with another key');
  const value = found === undefined ? null : textOf((plainFields(found) ?? {})['value']);
  return { f: 'read', key, input: null, output: value, type: type === 'info' ? 'fail' : type };
}

/** A persisted request whose response was lost is `info`, because its end time is unknown. */
function outcomeOf({ error = '', persisted = false, clienterror = '' }: Fields): OperationFields['type'] {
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

function isFull(value: unknown): boolean {
  return itemsOf(value).length > 0;
}

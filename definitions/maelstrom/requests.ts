import { messagesOf } from '#checker';
import { isObject } from '#foundation';
import { withKind } from '../clients/error-kind.ts';
import { DefiniteFailure } from '../definition.ts';
import { canonicalText, printExactly } from './exact-json.ts';
import { type Body, quoted } from './message.ts';

/** The request for an operation. `result` takes its `…_ok`, and returns what was read; undefined: the reply is malformed. */
export type Exchange = Readonly<{ body: Body; result?: (reply: Body) => unknown }>;

// oxlint-disable-next-line typescript/no-explicit-any -- each workload knows the values of its operations
type Protocol = (f: string, value: any, key: string) => Exchange;

type Micro = readonly [f: string, key: string, value: unknown];

/** The messages of each workload. */
export const protocols: Readonly<Record<string, Protocol>> = {
  echo: (_f, echo) => ({ body: { type: 'echo', echo }, result: (reply) => reply['echo'] }),
  'unique-ids': () => ({ body: { type: 'generate' }, result: ({ id }) => (id === undefined ? id : identifier(id)) }),
  broadcast: (f, message) => (f === 'add' ? { body: { type: 'broadcast', message } } : readList('messages')),
  'g-set': (f, element) => (f === 'add' ? { body: { type: 'add', element } } : readList('value')),
  'g-counter': counter,
  'pn-counter': counter,
  kafka: (f, value, name) => log(f, value, name.slice('log'.length)),
  'lin-kv': (f, value, name) => {
    const key = keyNumber(name);
    if (f === 'read') return { body: { type: f, key }, result: (reply) => reply['value'] };
    return { body: f === 'cas' ? { type: f, key, from: value[0], to: value[1] } : { type: f, key, value } };
  },
  'txn-list-append': transaction,
  'txn-rw-register': transaction,
};

/** After these errors a request certainly had no effect. */
const definiteCodes: readonly unknown[] = [1, 10, 11, 12, 14, 20, 21, 22, 30];
const noSuchKey = 20;

/** What an operation has read. @throws DefiniteFailure, or an Error if its outcome is unknown */
export function resultOf({ body, result = () => null }: Exchange, reply: Body): unknown {
  const { type, code, text } = reply;
  if (type === 'error') {
    if (code === noSuchKey && body['type'] === 'read' && 'key' in body) return null;
    const message = `error ${printExactly(code)}${typeof text === 'string' ? `: ${quoted(text)}` : ''}`;
    const error = definiteCodes.includes(code) ? new DefiniteFailure(message) : new Error(message);
    throw Object.assign(withKind(error, 'answer'), { replyCode: printExactly(code) });
  }
  const value = type === `${String(body['type'])}_ok` ? result(reply) : undefined;
  if (value !== undefined) return value;
  const error = new Error(`malformed reply to ${String(body['type'])}: ${quoted(printExactly(reply))}`);
  throw Object.assign(error, { replyCode: 'malformed' });
}

/** Go prints an empty list as null. */
function readList(field: string): Exchange {
  return {
    body: { type: 'read' },
    result: ({ [field]: list }) => (list === null ? [] : Array.isArray(list) ? list : undefined),
  };
}

function counter(f: string, delta: number): Exchange {
  if (f === 'add') return { body: { type: f, delta } };
  return { body: { type: f }, result: ({ value }) => integer(value) };
}

/** Its keys are numbers in strings, and each request has one. */
function log(f: string, value: unknown, key: string): Exchange {
  if (f === 'send') return { body: { type: f, key, msg: value }, result: ({ offset }) => integer(offset) };
  if (f === 'commit') return { body: { type: 'commit_offsets', offsets: { [key]: value } } };
  // A node may leave out a key, and Go prints an empty map as null.
  const entryOf = (map: unknown): unknown => (map === null ? null : isObject(map) ? (map[key] ?? null) : undefined);
  if (f === 'committed') {
    const result = ({ offsets }: Body): unknown => (entryOf(offsets) === null ? null : integer(entryOf(offsets)));
    return { body: { type: 'list_committed_offsets', keys: [key] }, result };
  }
  const from = isObject(value) ? value['from'] : 0;
  return { body: { type: f, offsets: { [key]: from } }, result: ({ msgs }) => messagesOf(entryOf(msgs)) ?? undefined };
}

function integer(value: unknown): unknown {
  return Number.isInteger(value) ? value : undefined;
}

function transaction(_f: string, micros: readonly Micro[]): Exchange {
  const asked = micros.map(([f, key, value]) => [f, keyNumber(key), value] as const);
  const result = ({ txn }: Body): unknown => {
    const fits = (step: unknown, place: number): boolean =>
      Array.isArray(step) &&
      step.length === 3 &&
      step[0] === asked[place]?.[0] &&
      String(step[1]) === String(asked[place]?.[1]);
    if (!Array.isArray(txn) || txn.length !== asked.length || !txn.every(fits)) return undefined;
    return micros.map(([f, key, value], place) => [f, key, f === 'r' ? txn[place][2] : value]);
  };
  return { body: { type: 'txn', txn: asked }, result };
}

/** Nodes in typed languages expect whole numbers. `r7` is 7. */
function keyNumber(key: string): number {
  return Number(key.slice(1));
}

/** An identifier may be any JSON, but the history takes numbers and strings. */
function identifier(id: unknown): unknown {
  const text = canonicalText(id);
  return typeof id === 'number' || text.startsWith('"') ? id : text;
}

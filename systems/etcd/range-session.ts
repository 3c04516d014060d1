import { DefiniteFailure, type Session, type Settings } from '#definitions';
import { itemsOf } from '#foundation';
import type { ClusterNode } from '#interfaces';
import type { RangeAnswer, RangeRequest } from '#workloads';
import { type Answer, askEtcd, encoded, fieldsOf, headerOf, isRefusal, keysIn } from './ask-etcd.ts';
import { ballastSender } from './ballast.ts';

const prefix = 'range/';

/** The workload `ranges`. With `old-reads=no`, a transaction compares with its old revision instead of reading at it. */
export function rangeSession(at: ClusterNode, { 'old-reads': oldReads, ballast = '0' }: Settings): Session {
  const sendBallast = ballastSender(at, Number(ballast));
  /** The newest revision that this client has seen. */
  let known = 0;
  const ask = async (path: string, request: object): Promise<Answer> => {
    const answer = await askEtcd(at, path, request).catch((error: unknown) => {
      throw isRefusal(error, 'outOfRange') ? new DefiniteFailure(error.message) : error;
    });
    known = headerOf(answer).revision;
    return answer;
  };

  const transact = async (request: RangeRequest, old: number): Promise<RangeAnswer> => {
    const { id, read, put = [], delete: removed, isGuarded = false } = request;
    const guards = old > 0 && (isGuarded || oldReads !== 'yes');
    const reading = { request_range: { ...keysOf(read), revision: guards ? 0 : old } };
    const { succeeded, responses } = await ask('kv/txn', {
      compare: guards ? [{ ...keysOf(read), target: 'MOD', result: 'LESS', mod_revision: old + 1 }] : [],
      success: [
        reading,
        ...put.map((key) => ({ request_put: { key: keyOf(key), value: encoded(id) } })),
        ...(removed === undefined ? [] : [{ request_delete_range: { ...keysOf(removed), prev_kv: true } }]),
      ],
      failure: [reading],
    });
    const parts = itemsOf(responses).map(fieldsOf);
    return {
      revision: known,
      ...(old > 0 && (guards ? { since: old } : { at: old })),
      ...(succeeded !== true && { isRefused: true }),
      found: entriesOf(fieldsOf(parts[0]?.['response_range'])['kvs']),
      deleted: entriesOf(fieldsOf(parts.at(-1)?.['response_delete_range'])['prev_kvs']),
    };
  };

  return {
    perform: async (f, request: RangeRequest): Promise<RangeAnswer> => {
      const { id, read, put: [key = 0] = [], back } = request;
      try {
        await sendBallast();
        if (back !== undefined && known === 0) await ask('kv/range', { key: keyOf(0) });
      } catch (error) {
        throw new DefiniteFailure('not sent', { cause: error });
      }
      // Revision 0 means the present.
      const old = back === undefined ? 0 : Math.max(1, known - back);
      if (f === 'txn') return transact(request, old);
      if (f === 'read') {
        const { kvs } = await ask('kv/range', { ...keysOf(read), revision: old });
        return { revision: known, ...(old > 0 && { at: old }), found: entriesOf(kvs) };
      }
      if (f === 'delete') {
        const { prev_kvs: deleted } = await ask('kv/deleterange', { ...keysOf(request.delete), prev_kv: true });
        return { revision: known, deleted: entriesOf(deleted) };
      }
      await (f === 'put'
        ? ask('kv/put', { key: keyOf(key), value: encoded(id) })
        : ask('kv/compaction', { revision: old }));
      return { revision: known, ...(old > 0 && { at: old }) };
    },
  };
}

/** Leading zeros make the keys sort as numbers. */
function keyOf(key: number): string {
  return encoded(`${prefix}${String(key).padStart(8, '0')}`);
}

function keysOf([from, to]: RangeRequest['read'] = [0, 0]): object {
  return { key: keyOf(from), range_end: keyOf(to) };
}

function entriesOf(kvs: unknown): NonNullable<RangeAnswer['found']> {
  return keysIn(kvs).map(({ key, value, revision }) => [
    Number(String(key).slice(prefix.length)),
    Number(value),
    revision,
  ]);
}

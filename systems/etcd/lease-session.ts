import type { Session } from '#definitions';
import { itemsOf } from '#foundation';
import type { ClusterNode } from '#interfaces';
import type { HeldKeys, LeaseAnswer, LeaseRequest } from '#workloads';
import { askEtcd, encoded, fieldsOf, headerOf, isRefusal, keysIn } from './ask-etcd.ts';

const prefix = encoded('lease/');
const prefixEnd = encoded('lease0');

/** The workload `leases`. Clients choose the ids of their leases, so each of them can use any lease through any member. */
export function leaseSession(at: ClusterNode): Session {
  /** Whether etcd has refused the request, because it does not know the lease. */
  const isUnknown = (path: string, request: object): Promise<boolean> =>
    askEtcd(at, path, request).then(
      () => false,
      (error: unknown) => {
        if (isRefusal(error, 'notFound')) return true;
        throw error;
      },
    );

  const read = async (): Promise<HeldKeys> => {
    const answer = await askEtcd(at, 'kv/range', { key: prefix, range_end: prefixEnd });
    const held = keysIn(answer['kvs']).map(({ value }) => itemsOf(value).map(Number));
    return { term: headerOf(answer).term, held: held.map(([id = 0, ttl = 0]) => [id, ttl]) };
  };

  // A leader renews a lease alone, also after it has been replaced. It was not, if a linearizable read still has the same term.
  const renew = async (lease: number): Promise<LeaseAnswer> => {
    const answer = await askEtcd(at, 'lease/keepalive', { ID: lease });
    const result = fieldsOf(answer['result']);
    if (result['header'] === undefined) throw new Error(`no renewal: ${JSON.stringify(answer)}`);
    const { term } = headerOf(await askEtcd(at, 'kv/range', { key: prefix }));
    if (term !== headerOf(result).term) throw new Error('the leader changed during the renewal');
    return { lease, isGone: Number(result['TTL'] ?? 0) <= 0 };
  };

  return {
    perform: async (f, request: LeaseRequest) => {
      if (f === 'read') return read();
      const { lease, ttl, item, id } = request;
      if (f === 'grant') return askEtcd(at, 'lease/grant', { ID: lease, TTL: ttl });
      if (f === 'revoke') return isUnknown('lease/revoke', { ID: lease });
      if (f === 'renew') return renew(lease);
      const put = { key: encoded(`lease/${item}`), value: encoded([id, ttl]), lease };
      return { lease, isGone: await isUnknown('kv/put', put) };
    },
  };
}

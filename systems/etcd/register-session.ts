import { DefiniteFailure, type Session, type Settings } from '#definitions';
import type { ClusterNode } from '#interfaces';
import { askEtcd, decoded, encoded } from './ask-etcd.ts';

type Found = Readonly<{ kvs?: readonly Readonly<{ value: string }>[] }>;

/** Registers are keys. A `cas` is a transaction that compares the value. */
export function registerSession(at: ClusterNode, { reads }: Settings): Session {
  return {
    perform: async (f, value, name) => {
      const key = encoded(name);
      if (f === 'read') {
        const { kvs = [] } = (await askEtcd(at, 'kv/range', { key, serializable: reads === 'serializable' })) as Found;
        return kvs[0] === undefined ? null : decoded(kvs[0].value);
      }
      if (f === 'write') return askEtcd(at, 'kv/put', { key, value: encoded(value) });
      const [from, to] = value as readonly [unknown, unknown];
      const { succeeded } = await askEtcd(at, 'kv/txn', {
        compare: [{ key, target: 'VALUE', result: 'EQUAL', value: encoded(from) }],
        success: [{ request_put: { key, value: encoded(to) } }],
      });
      if (succeeded !== true) throw new DefiniteFailure('another value');
      return value;
    },
  };
}

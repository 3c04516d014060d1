import { DefiniteFailure, type Session, type Settings } from '#definitions';
import type { ClusterNode } from '#interfaces';
import { type Answer, askEtcd, decoded, encoded } from './ask-etcd.ts';

type Found = Readonly<{ kvs?: readonly Readonly<{ value: string }>[] }>;

/** Registers are keys. A `cas` is a transaction that compares the value. */
export function registerSession(at: ClusterNode, { reads }: Settings): Session {
  let revision: number | undefined;
  const ask = async (path: string, request: Answer): Promise<Answer> => {
    const answer = await askEtcd(at, path, request);
    const { header } = answer as Readonly<{ header?: Readonly<{ revision: string }> }>;
    // A member that answers alone may lag.
    revision = request['serializable'] === true ? undefined : Number(header?.revision);
    return answer;
  };
  return {
    get revision() {
      return revision;
    },
    perform: async (f, value, name) => {
      const key = encoded(name);
      if (f === 'read') {
        const { kvs = [] } = (await ask('kv/range', { key, serializable: reads === 'serializable' })) as Found;
        return kvs[0] === undefined ? null : decoded(kvs[0].value);
      }
      if (f === 'write') return ask('kv/put', { key, value: encoded(value) });
      const [from, to] = value as readonly [unknown, unknown];
      const { succeeded } = await ask('kv/txn', {
        compare: [{ key, target: 'VALUE', result: 'EQUAL', value: encoded(from) }],
        success: [{ request_put: { key, value: encoded(to) } }],
      });
      if (succeeded !== true) throw new DefiniteFailure('another value');
      return value;
    },
  };
}

import { itemsOf } from '#foundation';
import type { ClusterNode } from '#interfaces';
import { askEtcd, encoded, fieldsOf } from './ask-etcd.ts';

const key = encoded('ballast');
/** etcd takes requests of up to 1.5 MiB. */
const partBytes = 1_400_000;

/**
 * Each call adds a part to the log of the members, until the parts of all clients have `megabytes` together. The large value is in the branch of
 * a transaction that is not taken, so it costs nothing in the database and its snapshots. The other branch counts the parts.
 */
export function ballastSender(at: ClusterNode, megabytes: number): () => Promise<void> {
  const wanted = Math.ceil((megabytes * 1e6) / partBytes);
  let count = 0;
  return async () => {
    if (count < wanted) count = await partsSoFar(at);
    if (count >= wanted) return;
    const value = Buffer.alloc(partBytes, `part ${count} `).toString('base64');
    await askEtcd(at, 'kv/txn', { success: [{ request_put: { key } }], failure: [{ request_put: { key, value } }] });
  };
}

async function partsSoFar(at: ClusterNode): Promise<number> {
  const { kvs } = await askEtcd(at, 'kv/range', { key });
  return Number(fieldsOf(itemsOf(kvs)[0])['version'] ?? 0);
}

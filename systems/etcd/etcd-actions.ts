import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import type { Action, ClusterNode } from '#interfaces';
import { type Answer, askEtcd, encoded } from './ask-etcd.ts';

type Headed = Readonly<{ header: Readonly<{ member_id: string; revision: string }> }>;

const timeoutMs = 8000;

/** The maintenance that https://etcd.io/docs/v3.5/op-guide/maintenance/ describes, and a transfer of the leadership. */
export const etcdActions: Readonly<Record<string, Action>> = {
  compact: async (at) => {
    const { header } = (await askEtcd(at, 'kv/range', { key: encoded('ready') })) as Headed;
    // With `physical`, etcd answers after it has removed the old revisions from its database.
    await askEtcd(at, 'kv/compaction', { revision: header.revision, physical: true }, timeoutMs);
  },
  defragment: (at) => askEtcd(at, 'maintenance/defragment', {}, timeoutMs),
  snapshot: (at) => askEtcd(at, 'maintenance/snapshot', {}, timeoutMs, endOfSnapshot),
  'transfer-leadership': {
    at: 'leader',
    perform: async (at, _settings, { other }) => {
      // etcd would report success.
      if (other.name === at.name) throw new Error('there is no other member');
      await askEtcd(at, 'maintenance/transfer-leadership', { targetID: await memberId(other) }, timeoutMs);
    },
  },
};

/** The last message of a snapshot, which is not kept. @throws Error if the stream ends before the snapshot does */
export async function endOfSnapshot(stream: Readable): Promise<Answer> {
  let last = '{}';
  for await (const line of createInterface({ input: stream })) last = line;
  const { result } = JSON.parse(last) as Readonly<{ result?: Answer }>;
  if (result !== undefined && Number(result['remaining_bytes'] ?? 0) === 0) return result;
  throw new Error(`the snapshot is incomplete: ${last.slice(0, 200)}`);
}

async function memberId(at: ClusterNode): Promise<string> {
  return ((await askEtcd(at, 'maintenance/status', {}, 500)) as Headed).header.member_id;
}

import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { NotConnected } from '#definitions';
import type { Action, ClusterNode } from '#interfaces';
import { type Answer, askEtcd, encoded, gatewayUrl } from './ask-etcd.ts';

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
  snapshot: takeSnapshot,
  'transfer-leadership': {
    at: 'leader',
    perform: async (at, _settings, { other }) => {
      // etcd would report success.
      if (other.name === at.name) throw new Error('there is no other member');
      await askEtcd(at, 'maintenance/transfer-leadership', { targetID: await memberId(other) }, timeoutMs);
    },
  },
};

/** A snapshot may be too large for `askEtcd`. */
async function takeSnapshot(at: ClusterNode): Promise<Answer> {
  const signal = AbortSignal.timeout(timeoutMs);
  const sent = request(gatewayUrl(at, 'maintenance/snapshot'), { method: 'POST', agent: false, signal });
  try {
    const [answer] = (await once(sent.end('{}'), 'response')) as [IncomingMessage];
    sent.on('error', (error) => answer.destroy(error));
    return await endOfSnapshot(answer);
  } catch (error) {
    if (signal.aborted) throw new Error(`no response within ${timeoutMs} ms`);
    throw (error as NodeJS.ErrnoException).syscall === 'connect' ? new NotConnected('not connected') : error;
  }
}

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

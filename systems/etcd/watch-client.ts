import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { type Session, type Settings, type WatchEvent, watchSession } from '#definitions';
import type { ClusterNode } from '#interfaces';
import { askEtcd, decoded, encoded, gatewayUrl } from './ask-etcd.ts';

type Change = Readonly<{ header: Readonly<{ revision: string }>; deleted?: string }>;
type Result = Readonly<{
  header?: Readonly<{ revision: string }>;
  created?: boolean;
  events?: readonly Readonly<{ type?: string; kv: Readonly<{ key: string; mod_revision: string; value: string }> }>[];
  compact_revision?: string;
  canceled?: boolean;
}>;

const key = encoded('watch');
/** A delete has no value, so its key ends with the value. These keys sort between `key` and `keysEnd`. */
const deletedPrefix = 'watch/';
const keysEnd = encoded('watch0');

/**
 * Values are written to one key, which subscribers watch. With the setting `deletes`, each odd value is the delete of a key of its own.
 * With `progress`, each new stream asks how far it has got.
 */
export function watchClient(at: ClusterNode, { deletes, progress }: Settings): Session {
  const keys = deletes === 'yes' ? { key, range_end: keysEnd } : { key };
  return watchSession({
    publish: async (value) => {
      if (deletes === 'yes' && value % 2 === 1) return publishDelete(at, value);
      const { header } = (await askEtcd(at, 'kv/put', { key, value: encoded(value) })) as Change;
      return Number(header.revision);
    },
    subscribe: async (after, signal) => {
      const asked = request(gatewayUrl(at, 'watch'), { method: 'POST', agent: false, signal });
      // Without keep-alive, a connection that died during a fault would look like a server that sends nothing.
      asked.setSocketKeepAlive(true, 1000);
      asked.on('error', () => undefined); // the response reports errors after its start
      asked.write(JSON.stringify({ create_request: { ...keys, start_revision: after + 1 } }));
      asked.end(progress === 'yes' ? JSON.stringify({ progress_request: {} }) : '');
      const [response] = (await once(asked, 'response')) as [IncomingMessage];
      return watchEvents(response.setEncoding('utf8'));
    },
  });
}

async function publishDelete(at: ClusterNode, value: number): Promise<number> {
  const own = encoded(`${deletedPrefix}${value}`);
  await askEtcd(at, 'kv/put', { key: own, value: encoded(value) });
  const { header, deleted } = (await askEtcd(at, 'kv/deleterange', { key: own })) as Change;
  if (deleted !== '1') throw new Error('the key that was just written is missing');
  return Number(header.revision);
}

/** The events in a response of the gateway, which has one message a line. @throws Error if etcd ends the watch */
export async function* watchEvents(chunks: AsyncIterable<string>): AsyncIterable<WatchEvent> {
  let rest = '';
  for await (const chunk of chunks) {
    const lines = chunk.split('\n');
    lines[0] = rest + lines[0];
    rest = lines.pop() ?? '';
    for (const line of lines) {
      const { result } = JSON.parse(line) as Readonly<{ result?: Result }>;
      for (const { type, kv } of result?.events ?? []) {
        const revision = Number(kv.mod_revision);
        if (type === 'DELETE') yield [revision, Number(String(decoded(kv.key)).slice(deletedPrefix.length))];
        else if (kv.key === key) yield [revision, decoded(kv.value)];
      }
      // The revision of a compaction can still be watched.
      if (result?.compact_revision !== undefined) yield { compacted: Number(result.compact_revision) - 1 };
      if (result === undefined || result.canceled === true) throw new Error(`the watch ended: ${line}`);
      if (result.events === undefined && result.created !== true) yield { progress: Number(result.header?.revision) };
    }
  }
}

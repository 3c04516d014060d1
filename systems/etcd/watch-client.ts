import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { type Session, type WatchEvent, watchSession } from '#definitions';
import type { ClusterNode } from '#interfaces';
import { askEtcd, decoded, encoded, gatewayUrl } from './ask-etcd.ts';

type Put = Readonly<{ header: Readonly<{ revision: string }> }>;
type Result = Readonly<{
  events?: readonly Readonly<{ kv: Readonly<{ mod_revision: string; value: string }> }>[];
  compact_revision?: string;
  canceled?: boolean;
}>;

const key = encoded('watch');

/** All values are written to one key, which subscribers watch. */
export function watchClient(at: ClusterNode): Session {
  return watchSession({
    publish: async (value) => {
      const { header } = (await askEtcd(at, 'kv/put', { key, value: encoded(value) })) as Put;
      return Number(header.revision);
    },
    subscribe: async (after, signal) => {
      const asked = request(gatewayUrl(at, 'watch'), { method: 'POST', agent: false, signal });
      // Without keep-alive, a connection that died during a fault would look like a server that sends nothing.
      asked.setSocketKeepAlive(true, 1000);
      asked.on('error', () => undefined); // the response reports errors after its start
      asked.end(JSON.stringify({ create_request: { key, start_revision: after + 1 } }));
      const [response] = (await once(asked, 'response')) as [IncomingMessage];
      return watchEvents(response.setEncoding('utf8'));
    },
  });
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
      for (const { kv } of result?.events ?? []) yield [Number(kv.mod_revision), decoded(kv.value)];
      // The revision of a compaction can still be watched.
      if (result?.compact_revision !== undefined) yield { compacted: Number(result.compact_revision) - 1 };
      if (result === undefined || result.canceled === true) throw new Error(`the watch ended: ${line}`);
    }
  }
}

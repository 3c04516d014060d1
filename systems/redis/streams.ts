import { isObject, itemsOf } from '#foundation';
import type { RedisClient } from './redis-client.ts';
import { Refusal } from './reply.ts';

const group = 'consumers';
const pollMax = 20;

/** Performs an operation of the workload `log` on the stream `key`. Ids are offsets, and the committed one is that of a consumer group. */
export async function performOnStream(
  server: Pick<RedisClient, 'ask'>,
  f: string,
  value: unknown,
  key: string,
): Promise<unknown> {
  if (f === 'send') return server.ask('XADD', key, '*', 'value', String(value));
  if (f === 'poll') {
    const from = isObject(value) ? String(value['from']) : '-';
    const entries = itemsOf(await server.ask('XRANGE', key, from, '+', 'COUNT', pollMax)).map(itemsOf);
    return entries.map(([id, fields]) => [id, Number(itemsOf(fields)[1])]);
  }
  if (f === 'commit') {
    return server.ask('XGROUP', 'CREATE', key, group, String(value), 'MKSTREAM').catch((error: unknown) => {
      if (!isRefusal(error, 'BUSYGROUP')) throw error;
      return server.ask('XGROUP', 'SETID', key, group, String(value));
    });
  }
  const groups = await server.ask('XINFO', 'GROUPS', key).catch((error: unknown) => {
    if (!isRefusal(error, 'ERR no such key')) throw error;
    return [];
  });
  const fields = itemsOf(itemsOf(groups)[0]);
  return fields.length === 0 ? null : fields[fields.indexOf('last-delivered-id') + 1];
}

function isRefusal(error: unknown, start: string): boolean {
  return error instanceof Refusal && error.message.startsWith(start);
}

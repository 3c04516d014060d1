import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { encoded } from './ask-etcd.ts';
import { watchEvents } from './watch-client.ts';

test('a delete publishes the value in its key, and the put before it publishes nothing', async () => {
  const kv = (revision: number) => ({ key: encoded('watch/7'), mod_revision: String(revision) });
  const events = [{ kv: { ...kv(3), value: encoded(7) } }, { type: 'DELETE', kv: kv(4) }];
  const seen: unknown[] = [];
  for await (const event of watchEvents(Readable.from([`${JSON.stringify({ result: { events } })}\n`])))
    seen.push(event);
  expect(seen).toEqual([[4, 7]]);
});

test('events are read across chunks, up to a compaction, and an incomplete line is no event', async () => {
  const events = [2, 5].map((revision) => ({
    kv: { key: encoded('watch'), mod_revision: String(revision), value: encoded(revision * 10) },
  }));
  const results = [
    { created: true },
    { events },
    { header: { revision: '6' } },
    { canceled: true, compact_revision: '9' },
  ];
  const text = results.map((result) => `${JSON.stringify({ result })}\n`).join('');
  const seen: unknown[] = [];
  const read = async (part: string): Promise<void> => {
    for await (const event of watchEvents(Readable.from(part.match(/[^]{1,7}/g) ?? []))) seen.push(event);
  };
  await read(text.slice(0, 100));
  await expect(read(text)).rejects.toThrow('the watch ended');
  expect(seen).toEqual([[2, 20], [5, 50], { progress: 6 }, { compacted: 8 }]);
});

import { PassThrough } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { type WatchEvent, watchSession } from './watch-session.ts';

function sessionWithStreams() {
  const streams: { after: number; signal: AbortSignal; events: PassThrough }[] = [];
  const session = watchSession({
    publish: async (value) => value + 1,
    subscribe: (after, signal) => {
      const events = new PassThrough({ objectMode: true });
      streams.push({ after, signal, events });
      return events;
    },
  });
  const send = async (...events: WatchEvent[]): Promise<void> => {
    for (const event of events) streams.at(-1)?.events.write(event);
    await nextTurn();
  };
  return { session, streams, send, watch: (after: number) => session.perform('watch', { after }) };
}

test('one stream serves all watches, and its events are neither sorted nor filtered', async () => {
  const { session, streams, send, watch } = sessionWithStreams();
  expect(await session.perform('publish', 4)).toBe(5);
  expect(await watch(0)).toEqual([]);
  await send([2, 'b'], [1, 'a'], [1, 'a']);
  expect(JSON.stringify(await watch(0))).toBe('[[2,"b"],[1,"a"],[1,"a"]]');
  await send([3, 'c']);
  expect(await watch(1)).toEqual([[3, 'c']]);
  expect(streams).toHaveLength(1);
  session.close?.();
  expect(streams[0]?.signal.aborted).toBe(true);
});

test('a subscriber that did not get the last answer gets a new stream', async () => {
  const { streams, send, watch } = sessionWithStreams();
  await watch(0);
  await send([1, 'a']);
  await watch(0);
  await watch(0);
  expect(streams.map(({ signal }) => signal.aborted)).toEqual([true, false]);
});

test('a compaction and the end of a stream are reported after the changes before them', async () => {
  const { streams, send, watch } = sessionWithStreams();
  await watch(0);
  await send([1, 'a'], { compacted: 7 });
  expect(await watch(0)).toEqual([[1, 'a']]);
  expect(await watch(1)).toEqual({ compacted: 7 });
  await watch(7);
  streams[1]?.events.end();
  await send();
  await expect(watch(7)).rejects.toThrow('the stream ended');
  expect(streams.map(({ after }) => after)).toEqual([0, 7]);
});

test('a notice of progress keeps its place among the changes, and the stream goes on', async () => {
  const { streams, send, watch } = sessionWithStreams();
  await watch(0);
  await send([1, 'a'], { progress: 5 }, [6, 'b']);
  expect([await watch(0), await watch(1), await watch(5)]).toEqual([[[1, 'a']], { progress: 5 }, [[6, 'b']]]);
  expect(streams).toHaveLength(1);
});

test('a watch fails if there is no connection', async () => {
  const session = watchSession({ publish: async () => 1, subscribe: () => Promise.reject(new Error('refused')) });
  await expect(session.perform('watch', { after: 0 })).rejects.toThrow('refused');
});

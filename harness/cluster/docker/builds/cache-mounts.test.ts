import { expect, test } from 'vitest';
import { engineOrThrow } from '../engine.ts';
import { StandInEngine } from '../testing/stand-in-engine.ts';
import { namespacePrefix, namespacesMax, trimCacheMounts } from './cache-mounts.ts';

const namespace = (age: number): string => `${namespacePrefix}${String(age).padStart(24, '0')}`;

function mount(age: number, fields: object = {}): object {
  const Description = `cached mount /c from exec make with id "${namespace(age)}//c"`;
  const LastUsedAt = new Date(1e9 - age * 1000);
  return { ID: `mount${age}`, Type: 'exec.cachemount', Description, Size: 1, LastUsedAt, ...fields };
}

/** The filter of each prune. */
async function pruned(
  BuildCache: readonly object[],
  kept: readonly number[],
  spent: readonly number[],
): Promise<unknown> {
  await using engine = await StandInEngine.start({ 'GET /system/df': () => ({ body: { BuildCache } }) });
  await trimCacheMounts((await engineOrThrow()).docker, { kept: kept.map(namespace), spent: spent.map(namespace) });
  const prunes = engine.requests.filter(({ path }) => path === '/build/prune');
  return prunes.map(({ query }) => query.get('filters'));
}

test("the mounts that were used longest ago are removed one by one, and the user's own stay", async () => {
  const own = Array.from({ length: namespacesMax + 2 }, (_, age) => mount(age)).toReversed();
  const others = [
    mount(90, { Description: 'cached mount /c from exec make with id "//c"' }),
    mount(91, { Type: 'regular' }),
  ];
  expect(await pruned([...own, ...others], [namespacesMax], [])).toEqual([`{"id":{"mount${namespacesMax + 1}":true}}`]);
});

test('a large mount leaves no room for older ones', async () => {
  expect(await pruned([mount(0, { Size: 2 ** 40 }), mount(1)], [0], [])).toEqual(['{"id":{"mount1":true}}']);
});

test('a spent mount is removed at once', async () => {
  expect(await pruned([mount(0), mount(1)], [], [0])).toEqual(['{"id":{"mount0":true}}']);
});

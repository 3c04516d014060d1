import type Docker from 'dockerode';

/** The namespaces of the cache mounts of Ballotproof's builds begin with it. */
export const namespacePrefix = 'ballotproof-';

/** The mounts of so many states of sources stay, as far as they fit into `bytesMax`. */
export const namespacesMax = 8;
const bytesMax = 5 * 2 ** 30;
const timeoutMs = 60_000;

/** An entry of the builder's cache, as the engine lists it. */
type CacheRecord = Readonly<{
  ID: string;
  Type: string;
  Description?: string;
  Size: number;
  LastUsedAt?: string | null;
}>;

/**
 * Removes the cache mounts of `spent`, and those of the other builds of Ballotproof that were used longest ago. The user's own stay, and the
 * engine keeps those that a build is using. It never throws, because the next build tries again.
 */
export async function trimCacheMounts(
  docker: Docker,
  { kept, spent }: Readonly<Record<'kept' | 'spent', readonly string[]>>,
): Promise<void> {
  const abortSignal = AbortSignal.timeout(timeoutMs);
  // The methods of dockerode drop the query, and a prune without its filter would remove the whole cache.
  const ask = (method: string, path: string, options: object): Promise<unknown> =>
    new Promise((resolve) => {
      docker.modem.dial(
        { method, path: `${path}?`, options, abortSignal, statusCodes: { 200: true } },
        (_error, answer) => resolve(answer),
      );
    });
  const usage = (await ask('GET', '/system/df', { type: 'build-cache' })) as {
    BuildCache?: CacheRecord[] | null;
  } | null;
  const usedMs = ({ LastUsedAt }: CacheRecord): number => Date.parse(LastUsedAt ?? '') || 0;
  const mounts = (usage?.BuildCache ?? [])
    .filter((record) => record.Type === 'exec.cachemount' && namespaceIn(record) !== '')
    .toSorted((one, other) => usedMs(other) - usedMs(one));
  let [count, bytes] = [0, 0];
  for (const [namespace, records] of Map.groupBy(mounts, namespaceIn)) {
    if (!spent.includes(namespace)) {
      count += 1;
      bytes += records.reduce((sum, { Size }) => sum + Size, 0);
      if (kept.includes(namespace) || (count <= namespacesMax && bytes <= bytesMax)) continue;
    }
    for (const { ID } of records)
      await ask('POST', '/build/prune', { filters: JSON.stringify({ id: { [ID]: true } }) });
  }
}

/** Empty: the mount is not one of Ballotproof's. */
function namespaceIn({ Description = '' }: CacheRecord): string {
  return new RegExp(` with id "/?(${namespacePrefix}[\\da-f]{24})/[^"]*"$`).exec(Description)?.[1] ?? '';
}

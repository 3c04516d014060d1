import { hash } from 'node:crypto';
import type { ClusterNode } from '#interfaces';
import { askEtcd } from './ask-etcd.ts';

type Range = Readonly<{
  header: Readonly<{ revision: string }>;
  kvs?: readonly Readonly<Record<string, string>>[];
  more?: boolean;
}>;

/** Members under load rarely have the same revision, but they have the same multiple of this. */
const revisionStep = 16;
const keysMax = 2000;
/** From this key to this key means all keys. */
const zero = 'AA==';

/**
 * A hash of a member's own keys at a recent revision, with their values, versions and leases. etcd's HashKV also covers old revisions, so
 * it depends on how far the member has compacted them.
 */
export async function stateHash(at: ClusterNode): Promise<Readonly<{ applied: number; hash: string }>> {
  const range = async (more: object): Promise<Range> =>
    (await askEtcd(at, 'kv/range', { key: zero, serializable: true, ...more }, 500)) as Range;
  const latest = Number((await range({})).header.revision);
  const keysAt = async (revision: number): ReturnType<typeof stateHash> => {
    const all = { range_end: zero, limit: keysMax, revision };
    const first = await range(all);
    // The first keys by name may all be old, and a hash of those would miss the writes.
    const { kvs = [] } =
      first.more === true ? await range({ ...all, sort_target: 'MOD', sort_order: 'DESCEND' }) : first;
    const fields = ['key', 'value', 'create_revision', 'mod_revision', 'version', 'lease'];
    return { applied: revision, hash: hash('sha256', JSON.stringify(kvs, fields)).slice(0, 16) };
  };
  // The earlier revision may have been compacted.
  return keysAt(Math.max(1, latest - (latest % revisionStep))).catch(() => keysAt(latest));
}

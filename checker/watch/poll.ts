import { isCount, isObject } from '#foundation';

/** A change as a subscriber receives it. Revisions grow, but need not be consecutive. */
export type Change = readonly [revision: number, value: unknown];

/** One successful `watch`: the changes that follow the revision `after`. */
export type Poll = Readonly<{
  after: number;
  changes: readonly Change[];
  /** The revision after which the subscriber continues: that of its last change, of the last compacted one, or of a notice of progress. */
  reached: number;
  /** Whether the server has promised that it has sent all changes up to `reached` (default: false). */
  isProgress?: boolean;
  /** Whether all faults were healed, and the subscriber only waited for the remaining changes. */
  isCatchingUp: boolean;
}>;

/** Reads the request and the response of a `watch`. Null: one of them is malformed. */
export function pollOf(request: unknown, response: unknown): Poll | null {
  if (!isObject(request) || !isCount(request['after'])) return null;
  const poll = { after: request['after'], isCatchingUp: request['until'] !== undefined };
  if (Array.isArray(response))
    return response.every(isChange)
      ? { ...poll, changes: response, reached: response.at(-1)?.[0] ?? poll.after }
      : null;
  if (!isObject(response)) return null;
  const isProgress = !('compacted' in response);
  const revision = response[isProgress ? 'progress' : 'compacted'];
  if (!isCount(revision)) return null;
  return { ...poll, changes: [], reached: Math.max(poll.after, revision), ...(isProgress && { isProgress }) };
}

/** Whether the subscriber had to skip changes. */
export function isCompaction({ changes, after, reached, isProgress }: Poll): boolean {
  return changes.length === 0 && reached > after && isProgress !== true;
}

function isChange(value: unknown): value is Change {
  return Array.isArray(value) && value.length === 2 && isCount(value[0]);
}

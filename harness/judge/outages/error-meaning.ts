import type { Op } from '#checker';

/** The histories of earlier releases have no `errorKind`, and neither have those of the built-in node. */
type Failed = Readonly<{ error?: string; errorKind?: Op['errorKind'] }>;

/** Whether the node may work, and send the client to another one. */
export function mayBeFollower({ errorKind, error = '' }: Failed): boolean {
  if (errorKind !== undefined) return errorKind === 'not-leader' || errorKind === 'maybe-follower';
  return /\b(not|no longer)[\s_-]*(the |a |writable ?)?(leader|primary|master)|\b421\b|\bmoved\b|redirect/i.test(error);
}

/** Whether a request got no response. A client that tells no kind may say so in its own words. */
export function isUnanswered({ errorKind = 'unknown', error = '' }: Failed): boolean {
  if (errorKind !== 'unknown') return ['timeout', 'closed', 'unsent'].includes(errorKind);
  return /time.?out|timed out|connect|ECONN|socket|closed/i.test(error);
}

/** Whether a time limit has ended a request. A server tells of its own limit only in words. */
export function isTimeout({ errorKind, error = '' }: Failed): boolean {
  return errorKind === 'timeout' || /time.?out|timed out/i.test(error);
}

/** The plans of earlier releases know a lost comparison, an empty queue and a held lock by these words. */
export function hasWordsOfData({ error = '' }: Failed): boolean {
  return /another value|no value|mismatch|empty|held/i.test(error);
}

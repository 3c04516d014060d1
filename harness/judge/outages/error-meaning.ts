import type { Op } from '#checker';

/** Only the clients of a definition tell an `errorKind`. */
type Failed = Readonly<{ error?: string; errorKind?: Op['errorKind'] }>;

/** Whether the node may work, and send the client to another one. */
export function mayBeFollower({ errorKind }: Failed): boolean {
  return errorKind === 'not-leader' || errorKind === 'maybe-follower';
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

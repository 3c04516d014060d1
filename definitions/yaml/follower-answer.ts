import type { HttpAnswer } from './answer-part.ts';
import type { YamlSource } from './node-fields.ts';

/** How a follower rejects a request. A `text` without statuses counts with any status from 300 on. With neither, no node does so. */
export type FollowerAnswer = Readonly<{ status?: readonly number[]; text?: string }>;

/** Reads the key `notLeader`; null: there is none. */
export function followerAnswer({ notLeader }: YamlSource['keys']): FollowerAnswer | null {
  if (notLeader === undefined) return null;
  return 'length' in notLeader ? { status: notLeader } : notLeader;
}

export function isOfFollower(
  { status, body }: Pick<HttpAnswer, 'status' | 'body'>,
  declared: FollowerAnswer | null,
): boolean {
  const hasStatus = declared?.status?.includes(status) ?? (declared?.text !== undefined && status >= 300);
  return hasStatus && body.includes(declared?.text ?? '');
}

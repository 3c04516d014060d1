import type { HttpAnswer } from './answer-part.ts';
import { followerAnswer, isOfFollower } from './follower-answer.ts';
import type { YamlSource } from './node-fields.ts';

/** The answer to a read of a key that does not exist. No statuses: any. `text`: a part of its body; null: any body. */
export type MissingAnswer = Readonly<{ statuses: readonly number[]; text: string | null }>;

/** For the error about a read of a key that nobody has written. */
export const missingAdvice: string =
  'If this answer means that the key is missing, say so: "missing: STATUS" or "missing: { text: TEXT }".';

/** Reads the key `missing`; null: there is none. @throws UsageError */
export function missingAnswer({ keys, file }: YamlSource): MissingAnswer | null {
  const { missing } = keys;
  if (missing === undefined) return null;
  const { status: statuses = [], text = null } = 'length' in missing ? { status: missing } : missing;
  const follower = followerAnswer(keys);
  const unclear = statuses.find(
    (status) => status === 200 || isOfFollower({ status, body: follower?.text ?? '' }, follower),
  );
  if (text !== null || (statuses.length > 0 && unclear === undefined)) return { statuses, text };
  const why = unclear === undefined ? '"missing" is empty' : `other answers have the status ${unclear} too`;
  throw file
    .at('missing')
    .error(`${why}; write for example "missing: { status: ${unclear ?? 500}, text: not found }".`);
}

export function isMissing({ status, body }: HttpAnswer, { statuses, text }: MissingAnswer): boolean {
  return (statuses.length === 0 || statuses.includes(status)) && body.includes(text ?? '');
}

/** The body without what differs between requests: the key, and words with digits, such as times and ids. */
export function wordingOf({ body }: Pick<HttpAnswer, 'body'>, key: string): string {
  return body
    .replaceAll(Buffer.from(key).toString('base64'), '0')
    .replaceAll(key, '0')
    .replaceAll(/[\w.:+-]+/g, (word) => (/\d/.test(word) ? '0' : word));
}

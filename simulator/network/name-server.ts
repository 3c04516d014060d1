/** Names come from `/etc/hosts`. Some resolvers would wait for seconds if their server were silent, so it answers at once. */

export const namePort = 53;

const headerBytes = 12;
const FLAG = { ANSWER: 0x8000, WANTS_RECURSION: 0x100, HAS_RECURSION: 0x80, NO_SUCH_NAME: 3 } as const;

/** The answer to a DNS query (RFC 1035): there is no such name. Null: it is no query. */
export function nameAnswer(query: Buffer): Buffer | null {
  if (query.length <= headerBytes || (query.readUInt16BE(2) & FLAG.ANSWER) !== 0) return null;
  const answer = Buffer.from(query);
  const kept = query.readUInt16BE(2) & FLAG.WANTS_RECURSION;
  answer.writeUInt16BE(kept | FLAG.ANSWER | FLAG.HAS_RECURSION | FLAG.NO_SUCH_NAME, 2);
  return answer;
}

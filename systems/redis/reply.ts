/** A reply of Redis, in the protocol RESP. */
export type Reply = string | number | null | readonly Reply[] | Refusal;

/** An error that the server answered with, for example `READONLY You can't write against a read only replica.` */
export class Refusal extends Error {}

export type FoundReply = Readonly<{ reply: Reply; end: number }>;

/** The reply that begins at `start`; null: it is not complete yet. */
export function replyIn(received: Buffer, start: number): FoundReply | null {
  const lineEnd = received.indexOf('\r\n', start);
  if (lineEnd < 0) return null;
  const kind = received.toString('latin1', start, start + 1);
  const line = received.toString('utf8', start + 1, lineEnd);
  const end = lineEnd + 2;
  switch (kind) {
    case '+':
      return { reply: line, end };
    case '-':
      return { reply: new Refusal(line), end };
    case ':':
      return { reply: Number(line), end };
    case '$': {
      const length = Number(line);
      if (length < 0) return { reply: null, end };
      if (received.length < end + length + 2) return null;
      return { reply: received.toString('utf8', end, end + length), end: end + length + 2 };
    }
    case '*':
      return Number(line) < 0 ? { reply: null, end } : repliesIn(received, end, Number(line));
    default:
      throw new Error(`this is not a Redis reply: ${kind}${line}`);
  }
}

function repliesIn(received: Buffer, start: number, count: number): FoundReply | null {
  const replies: Reply[] = [];
  let end = start;
  while (replies.length < count) {
    const found = replyIn(received, end);
    if (found === null) return null;
    replies.push(found.reply);
    end = found.end;
  }
  return { reply: replies, end };
}

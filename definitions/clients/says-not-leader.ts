import type { ErrorKind } from '#checker';

const phrase = /(?<![a-z])(err)?(not|no longer)[\s_-]*(the |a |writable ?)?(leader|primary|master)(?![\s_-]*key)/i;
/** The ways in which a client that tells no kind quotes a code of Redis or HTTP, or the error of `fetch` for a redirect. */
const quotedCodes = [
  /\bMOVED \d+ \S/,
  /(^|: |> |\(|\b(HTTP(\/[\d.]+)?( ?Error)?|status([ _]?code)?|answered|returned|got|with)\W{1,3})421\b/i,
  /\b421\W+(Client Error|Misdirected)|\bunexpected redirect\b/i,
];
const sendsAway = /\bmoved\b|redirect/i;
/** A message that says nothing else, such as `MOVED 2` or `{"error":"redirect"}`. */
const onlySendsAway =
  /(^|: |")[\d\W]{0,6}(ERR |temporary )?(moved|redirect\w*)( permanently| temporarily)?([\d\W]*$|")/i;
const destination = /(moved|redirect\w*)\W+(to\W+|\d+ )?((\w+:\/\/)?[a-z][\w.-]*:\d{4,5}|node|peer|server|replica)\b/i;
const leader = /leader(?!\.\w)|\b(primary|master)\b(?![\s_-]*key|\.\w)/i;
const ipAddress = /^\d+(\.\d+){3}(:\d+)?$/;

type Source = Readonly<{ kind: ErrorKind; node: string; nodeCalled: (said: string) => string | null }>;

/** The default of `notLeader`: whether an error of `node` sounds like that of a follower. That spares it an accusation, but proves nothing. */
export function saysNotLeader(text: string, { kind, node, nodeCalled }: Source): boolean {
  if (phrase.test(text) || (kind === 'unknown' && quotedCodes.some((code) => code.test(text)))) return true;
  if (!sendsAway.test(text)) return false;
  if ([onlySendsAway, destination, leader].some((words) => words.test(text))) return true;
  return (text.match(/\w+([.-]\w+)*(:\d+)?/g) ?? []).some((word) => {
    const called = /\D/.test(word) ? nodeCalled(word) : null;
    return called === null ? ipAddress.test(word) : called !== node;
  });
}

import type { ErrorKind } from '#checker';

const phrase = /(?<![a-z])(err)?(not|no longer)[\s_-]*(the |a |writable ?)?(leader|primary|master)(?![\s_-]*key)/i;
const redisCode = /\bMOVED \d+ \S/;
const httpCode = /\b(HTTP(\/[\d.]+)?( ?Error)?|status([ _]?code)?)\W{1,3}421\b|\b421\W+(Client Error|Misdirected)/i;
const sendsAway = /\bmoved\b|redirect/i;
const leader = /leader|\b(primary|master)\b(?![\s_-]*key)/i;
const address = /^(\d+(\.\d+){3}(:\d+)?|[a-z][\w.-]*:\d{4,5})$/i;

type Source = Readonly<{ kind: ErrorKind; node: string; nodeCalled: (said: string) => string | null }>;

/** The default of `notLeader`: whether the text of an error of `node` is unmistakably that of a follower. */
export function saysNotLeader(text: string, { kind, node, nodeCalled }: Source): boolean {
  if (phrase.test(text) || (kind === 'unknown' && (redisCode.test(text) || httpCode.test(text)))) return true;
  if (!sendsAway.test(text)) return false;
  const isElsewhere = (word: string): boolean => {
    const called = /\D/.test(word) ? nodeCalled(word) : null;
    return called === null ? address.test(word) : called !== node;
  };
  return leader.test(text) || (text.match(/\w+([.-]\w+)*(:\d+)?/g) ?? []).some(isElsewhere);
}

/**
 * The histories of earlier releases have no `errorKind`, and keep their verdicts by these words. Those of the built-in node need none,
 * because its errors are a few fixed codes, such as `timeout` and `connection-lost`.
 */
export const earlierWords: Readonly<Record<'notLeader' | 'unanswered' | 'timeout' | 'ofData', RegExp>> = {
  notLeader: /\b(not|no longer)[\s_-]*(the |a |writable ?)?(leader|primary|master)|\b421\b|\bmoved\b|redirect/i,
  unanswered: /time.?out|timed out|connect|ECONN|socket|closed/i,
  timeout: /time.?out|timed out/i,
  // A lost comparison, an empty queue or a held lock.
  ofData: /another value|no value|mismatch|empty|held/i,
};

import { oneLine, screenSize, withShortNames } from '#foundation';

/** `code`: the frames of a crash, the innermost first; null: the sentence names none. */
export type FailureWords = Readonly<{ what: string; code: string | null }>;

/** Such as `n1 ended by itself (SIGSEGV in put (kv.c:8) < serve)`. */
const exitWithFrames = /^(\S+) (ended by itself|cannot start after [^()]+) \(([^()]+?) in ((?:[^()]|\([^()]*\))+)\)/;

/** The sentence of a violation for a screen: with short names, and with the place of a crash apart from it. */
export function failureWords(sentence: string): FailureWords {
  const [whole, node, deed, status = '', frames = ''] = exitWithFrames.exec(sentence) ?? [];
  // The frames still stand before the message here, so a function that the message repeats is left out.
  const short = withShortNames(sentence);
  // A sanitizer may name two accesses, each with its own frames.
  if (whole === undefined || frames.includes(', and ')) return { what: short, code: null };
  const isCrash = deed === 'ended by itself' && status.startsWith('SIG');
  const head = isCrash ? `${node} crashed with ${status}` : `${node} ${deed} (${status})`;
  return { what: short.replace(exitWithFrames, () => head), code: withShortNames(frames) };
}

/** The sentence of a violation as one line of up to `columns`. A crash with a message gets its function only if there is room. */
export function briefFailure(sentence: string, columns: number = screenSize.columns): string {
  const { what, code } = failureWords(sentence);
  if (code === null) return oneLine(what, columns);
  const placed = `${what.replace(/\.$/, '')}, in ${code.split(' < ')[0]}`;
  return oneLine(placed.length <= columns || !what.includes(': ') ? placed : what, columns);
}

import type { AnswerPart } from '#foundation';
import { oneLine, screenSize, withShortNames } from '#foundation';
import type { Told } from '#harness/judge';

/** `code`: the frames of a crash, the innermost first; null: the sentence names none. */
export type FailureWords = Readonly<{ what: string; code: string | null }>;

/** `deed` null: the node has ended by itself. */
export function exitWordsOf(node: string, deed: string | null, status: string, frames: string): Told['exitWords'] {
  const head = `${node} ${deed ?? 'ended by itself'}`;
  const brief = deed === null && status.startsWith('SIG') ? `${node} crashed with ${status}` : `${head} (${status})`;
  return { whole: `${head} (${status} in ${frames})`, brief, frames };
}

/** The sentence of a violation for a screen: with short names, and with the place of a crash apart from it. */
export function failureWords({ sentence, exitWords: exit }: Told): FailureWords {
  if (exit === undefined || !sentence.startsWith(exit.whole)) return { what: withShortNames(sentence), code: null };
  // The frames still stand before the message here, so a function that the message repeats is left out.
  const short = withShortNames(`${exit.whole}\0${sentence.slice(exit.whole.length)}`);
  return { what: exit.brief + short.slice(short.indexOf('\0') + 1), code: withShortNames(exit.frames) };
}

/** The sentence of a violation as one line of up to `columns`. A crash with a message gets its function only if there is room. */
export function briefFailure(told: Told, columns: number = screenSize.columns): string {
  const { what, code } = failureWords(told);
  if (code === null) return oneLine(what, columns);
  const placed = `${what.replace(/\.$/, '')}, in ${code.split(' < ')[0]}`;
  return oneLine(placed.length <= columns || !what.includes(': ') ? placed : what, columns);
}

export function codePart({ code }: Pick<FailureWords, 'code'>): AnswerPart {
  return { label: 'Code', items: code === null ? [] : [code.replaceAll(' < ', ', called by ')] };
}

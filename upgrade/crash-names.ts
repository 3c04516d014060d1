/** Up to 0.5.0, each indented line of a log counted as a part of a stack trace, and only its last five lines could name a crash. */

import { firstErrorLine } from '#foundation';

const ofTrace =
  /^(\s|$|goroutine \d|created by |runtime stack:|\[signal |exit status \d|\.\.\.|[\w./*()[\]{}·-]+\(.*\)$|Node\.js v|\}$|stack backtrace:|note: )/;
const tailLines = 5;
const farewellLinesMax = 3;
/** The other words with which programs say what has gone wrong. */
const trouble =
  /\b(?:can(?:no|')t|could(?: no|n')t|unable|fail|corrupt|invalid|bad|wrong|missing|unexpected|mismatch|refus|denied|no such|not found)/i;

/** A line with these levels could be the name too. */
const smallLevel = /\[(?:(?:\w+ )?info|debug)\]/;

/** The messages that those releases may have given a crash. `lines`: the log up to its exit. `logTail`: today's. */
export function earlierMessages(
  lines: readonly string[],
  logTail: string,
  messageOf: (logTail: string) => string,
): readonly string[] {
  const earlier = earlierLogTail(lines);
  const last = earlier.split('\n').at(-1) ?? '';
  if (logTail === '' || earlier === '') return [];
  // The lines may begin in an earlier life of the node.
  const isSame = `\n${earlier}`.endsWith(`\n${logTail}`);
  return [...(isSame ? [] : [messageOf(earlier)]), ...(smallLevel.test(last) ? [last] : [])];
}

function earlierLogTail(lines: readonly string[]): string {
  const all = lines.slice(0, lines.findLastIndex((line) => line.trim() !== '') + 1);
  const error = all.findLastIndex((line) => !ofTrace.test(line));
  const traceEnd = all.findLastIndex((line) => /^\t(at |\.\.\. \d+ )/.test(line)) + 1;
  const cause = all.slice(0, traceEnd).findLast((line) => !ofTrace.test(line));
  const hasFarewell = cause !== undefined && traceEnd < all.length && all.length - traceEnd <= farewellLinesMax;
  const ofJava = hasFarewell ? [cause, ...all.slice(traceEnd)] : all;
  return (error !== -1 && all.length - error > 2 ? all.slice(0, error + 1) : ofJava).slice(-tailLines).join('\n');
}

/** Whether the name that a crash had then tells it from others. A banner or a farewell does not. */
export function namesError(message: string): boolean {
  return firstErrorLine([message]) === 0 || trouble.test(message);
}

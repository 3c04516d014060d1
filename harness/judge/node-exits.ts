import { firstErrorLine } from './first-error-line.ts';
import type { RunFacts } from './run-facts.ts';

type UnexpectedExit = RunFacts['unexpectedExits'][number];

/** SIGKILL and SIGTERM come from outside, for example when memory runs out. */
export function isCrash(
  { exit }: UnexpectedExit,
  { isExitViolation = false }: Pick<RunFacts, 'isExitViolation'>,
): boolean {
  return isExitViolation && exit !== undefined && ('code' in exit || !['SIGKILL', 'SIGTERM'].includes(exit.signal));
}

export function exitSentence({ node, status, logTail, startsAfter }: UnexpectedExit): string {
  const lines = logTail.split('\n');
  const error = lines[firstErrorLine(lines)];
  const quoted = error === undefined ? `last log line: ${lastLine(logTail)}` : `first error line: ${error}`;
  return `${node} ${startsAfter === undefined ? 'ended by itself' : `cannot start after ${startsAfter}`} (${status}); ${quoted}`;
}

function lastLine(text: string): string {
  return text.trim().split('\n').at(-1) || 'none';
}

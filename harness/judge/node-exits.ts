import type { Op } from '#checker';
import { nemesisEvent } from './fault-windows.ts';
import { firstErrorLine } from './first-error-line.ts';
import type { RunFacts } from './run-facts.ts';

type UnexpectedExit = RunFacts['unexpectedExits'][number];

/** SIGKILL and SIGTERM come from outside, for example when memory runs out. */
export function isCrash(
  { exit, hasFailedRead = false }: UnexpectedExit,
  { isExitViolation = false }: Pick<RunFacts, 'isExitViolation'>,
): boolean {
  return (
    isExitViolation &&
    !hasFailedRead &&
    exit !== undefined &&
    ('code' in exit || !['SIGKILL', 'SIGTERM'].includes(exit.signal))
  );
}

/** A node that cannot read a file may rightly set it aside as damaged, and then refuse to run. Such an exit with a status proves nothing. */
export function withFailedReads(exits: readonly UnexpectedExit[], ops: readonly Op[]): readonly UnexpectedExit[] {
  const nodes = ops.map(nemesisEvent).flatMap((event) => {
    if (event?.phase !== 'probe' || event.fault.kind !== 'error' || event.place?.kind !== 'call') return [];
    return ['open', 'read'].includes(event.place.call) ? [event.struck] : [];
  });
  return exits.map((one) =>
    nodes.includes(one.node) && one.exit !== undefined && 'code' in one.exit && one.exit.code < 128
      ? { ...one, hasFailedRead: true }
      : one,
  );
}

export function exitSentence({ node, status, logTail, startsAfter, hasFailedRead }: UnexpectedExit): string {
  const lines = logTail.split('\n');
  const error = lines[firstErrorLine(lines)];
  const quoted = error === undefined ? `last log line: ${lastLine(logTail)}` : `first error line: ${error}`;
  const excuse = hasFailedRead === true ? ', perhaps because it gave up a file that it could not read earlier' : '';
  return `${node} ${startsAfter === undefined ? 'ended by itself' : `cannot start after ${startsAfter}`} (${status})${excuse}; ${quoted}`;
}

function lastLine(text: string): string {
  return text.trim().split('\n').at(-1) || 'none';
}

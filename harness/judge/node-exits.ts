import type { Op } from '#checker';
import { counted, firstErrorLine } from '#foundation';
import type { NodeRestarts } from '#interfaces';
import { crashOf, crashText } from './crash.ts';
import { nemesisEvent } from './fault-windows.ts';
import type { RunFacts } from './run-facts.ts';

type UnexpectedExit = RunFacts['unexpectedExits'][number];

/** SIGKILL and SIGTERM come from outside, for example when memory runs out. */
export function isCrash(
  { exit, hasFailedRead = false, isStuck = false, isOfCancelledJob = false }: UnexpectedExit,
  { isExitViolation = false, system }: Partial<Pick<RunFacts, 'isExitViolation' | 'system'>>,
): boolean {
  if (isStuck) return isExitViolation && system?.promisesRecovery === true;
  return (
    isExitViolation &&
    !hasFailedRead &&
    !isOfCancelledJob &&
    exit !== undefined &&
    ('code' in exit || !['SIGKILL', 'SIGTERM'].includes(exit.signal))
  );
}

/**
 * A node that cannot read a file may rightly set it aside as damaged, and then refuse to start. So such a refusal proves nothing: an exit
 * with a status, after the failed read, of a start that has served no client.
 */
export function withFailedReads(exits: readonly UnexpectedExit[], ops: readonly Op[]): readonly UnexpectedExit[] {
  return exits.map((one) => {
    const { node, exit, atNs = Number.POSITIVE_INFINITY } = one;
    if (exit === undefined || !('code' in exit) || exit.code >= 128) return one;
    const earlier = ops.filter(({ timeNs }) => timeNs <= atNs);
    if (!earlier.some((op) => isFailedRead(op, node))) return one;
    const sinceStart = earlier.slice(earlier.findLastIndex((op) => isFailedRead(op, node) || isStart(op, node)));
    const hasServed = sinceStart.some((op) => op.type === 'ok' && (op.answeredBy ?? op.node) === node);
    return hasServed ? one : { ...one, hasFailedRead: true };
  });
}

function isFailedRead(op: Op, node: string): boolean {
  const event = nemesisEvent(op);
  if (event?.phase !== 'probe' || event.fault.kind !== 'error') return false;
  if (event.place?.kind !== 'call')
    return event.fault.rules[0]?.call === 'read' && event.isIdle !== true && event.fault.nodes.includes(node);
  return event.struck === node && ['open', 'read'].includes(event.place.call);
}

/** Whether a heal begins that may start the node. */
function isStart(op: Op, node: string): boolean {
  const event = nemesisEvent(op);
  return event?.phase === 'healing' && 'nodes' in event.fault && event.fault.nodes.includes(node);
}

export function exitSentence(exit: UnexpectedExit): string {
  const { node, status, startsAfter, hasFailedRead, crash = crashOf(exit) } = exit;
  const { message } = crash;
  const quoted =
    message === '' ? '' : `; ${firstErrorLine([message]) < 0 ? 'last log' : 'first error'} line: ${message}`;
  if (exit.isOfCancelledJob === true) return `the job was cancelled, which may have ended ${node} (${status})${quoted}`;
  const excuse = hasFailedRead === true ? ', perhaps because it gave up a file that it could not read earlier' : '';
  return `${node} ${startsAfter === undefined ? 'ended by itself' : `cannot start after ${startsAfter}`} (${crashText(crash, status)})${excuse}${quoted}`;
}

export function restartSentence({ node, count, status, logTail, isLooping }: NodeRestarts): string {
  const often = `ended by itself and was restarted ${counted(count, 'time')}`;
  if (!isLooping) return `${node} ${often}, as its role allows`;
  const { message } = crashOf({ logTail });
  return `${node} did not stay up at the end of the run. It ${often}, and last ${status}${message === '' ? '' : `: ${message}`}`;
}

/** A node that has stopped is a finding of its own. The built-in node stops at an alarm, but a defined one may only log it and go on. */
export function hasStoppedNode({ alarms, unexpectedExits, isExitViolation = false }: RunFacts): boolean {
  return alarms.some(({ isGeneric = false }) => isGeneric || !isExitViolation) || unexpectedExits.length > 0;
}

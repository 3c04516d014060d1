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
 * with a status, after the failed read, of a start that has served no client. A later life that has served one shows that the node had all its files.
 */
export function withFailedReads(exits: readonly UnexpectedExit[], ops: readonly Op[]): readonly UnexpectedExit[] {
  return exits.map((one) => {
    const { node, exit, atNs = Number.POSITIVE_INFINITY } = one;
    if (exit === undefined || !('code' in exit) || exit.code >= 128) return one;
    const earlier = ops.filter(({ timeNs }) => timeNs <= atNs);
    const failedAt = earlier.findLastIndex((op) => isFailedRead(op, node));
    if (failedAt < 0) return one;
    const since = earlier.slice(failedAt);
    const startedAt = since.findLastIndex((op) => isStart(op, node));
    const sinceStart = since.slice(Math.max(0, startedAt));
    const hasServed = sinceStart.some((op) => isServed(op, node)) || hasServedInNewLife(since, node);
    return hasServed ? one : { ...one, hasFailedRead: true };
  });
}

function isServed(op: Op, node: string): boolean {
  return op.type === 'ok' && (op.answeredBy ?? op.node) === node;
}

/** Whether the node was seen to be down, and has then served an operation that began after that. */
function hasServedInNewLife(ops: readonly Op[], node: string): boolean {
  const downAt = ops.findIndex((op) => {
    const event = nemesisEvent(op);
    if (event?.phase !== 'probe' || !event.effective || event.isIdle === true) return false;
    return (event.fault.kind === 'kill' || event.fault.kind === 'power') && event.fault.nodes.includes(node);
  });
  const begun = new Set<Op['process']>();
  for (const op of downAt < 0 ? [] : ops.slice(downAt)) {
    if (op.type === 'invoke') begun.add(op.process);
    else if (begun.has(op.process) && isServed(op, node)) return true;
  }
  return false;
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

/** Whether a node has stopped, and was not started again. That explains any outage after the faults. */
export function hasNodeDown(facts: RunFacts): boolean {
  return hasStoppedNode({ ...facts, unexpectedExits: standingExits(facts.unexpectedExits) });
}

/** The exits after which the run has not started the node again. */
export function standingExits<Exit extends Pick<UnexpectedExit, 'restartedAtNs'>>(
  exits: readonly Exit[],
): readonly Exit[] {
  return exits.filter(({ restartedAtNs }) => restartedAtNs === undefined);
}

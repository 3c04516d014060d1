/** Finds the exits and errors of a run without faults. A system may have those, so they count only where its baseline has none. */

import type { Op } from '#checker';
import { counted, firstErrorLine, gistOfLine, messageAt, orElse } from '#foundation';
import { LogLines, type RunObservations } from '#harness/stored';
import type { CollectedNode, OperationRules, Role } from '#interfaces';
import { places } from '#simulator';
import { crashOf } from './crash.ts';

/** `subject` names a role or a kind of operation. It has no node and no message, so that two builds can be compared by it. */
export type Disturbance = Readonly<{ rule: 'calmExit' | 'calmError'; subject: string; sentence: string }>;

export type CalmRun = Readonly<{
  ops: readonly Op[];
  roles: readonly Role[];
  observations: Pick<RunObservations, 'activity' | 'restarts' | 'refusal'>;
  rulesOf: (op: Op) => Pick<OperationRules, 'refusedBy'> | undefined;
  logs: readonly Pick<CollectedNode, 'node' | 'log'>[];
}>;

/** The subject of a cluster that is ready, and then fails the requests that prepare a run. */
export const firstRequests = 'first requests';

/** The reason for an error is looked for in so many lines, which a node has logged this close to it. */
const near = { lines: 200, beforeMs: 1000, afterMs: 100 } as const;

/** The exits come first, because they cause errors. */
export function disturbances(run: CalmRun): readonly Disturbance[] {
  const { refusal } = run.observations;
  if (refusal === undefined) return [...exitsOf(run), ...errorsOf(run)];
  const [logged] = run.logs.flatMap(({ log }) => loggedError(log, null) ?? []);
  const sentence = `the first requests failed without any fault: ${logged ?? refusal.replaceAll(`${places.run}/`, '')}`;
  return [{ rule: 'calmError', subject: firstRequests, sentence }];
}

/** Until the first success, a node may still wait for another one by exiting. */
function exitsOf({ ops, roles, observations: { activity, restarts = [] } }: CalmRun): readonly Disturbance[] {
  const beganMs = (ops.find(({ type }) => type === 'ok')?.timeNs ?? 0) / 1e6;
  return restarts.flatMap(({ node, status, logTail }) => {
    const { failures = [] } = activity?.nodes.find((one) => one.node === node) ?? {};
    const count = failures.filter(({ agoMs }) => (activity?.atMs ?? 0) - agoMs > beganMs).length;
    if (count === 0) return [];
    const { message } = crashOf({ logTail });
    return {
      rule: 'calmExit',
      subject: `exit of ${roles.find(({ nodes }) => nodes.includes(node))?.name}`,
      sentence: `${node} ended ${counted(count, 'time')} without any fault, and last ${status}${message === '' ? '' : `: ${message}`}`,
    };
  });
}

function errorsOf({ ops, rulesOf, logs }: CalmRun): readonly Disturbance[] {
  const ends = ops.filter(({ type, process }) => type !== 'invoke' && process !== 'nemesis');
  // A comparison that fails, or a lock that is held, is an answer.
  const isError = (op: Op): boolean =>
    op.type === 'info' || (op.type === 'fail' && (op.refusedBy ?? rulesOf(op)?.refusedBy) === 'node');
  return [...Map.groupBy(ends, ({ f }) => f)].flatMap(([f, all]) => {
    const served = all.filter((op) => !isError(op));
    const errors = all.filter((op) => isError(op) && isOfServingNode(op, served));
    const [first] = errors;
    if (first === undefined) return [];
    const log = logs.find(({ node }) => node === answererOf(first))?.log ?? null;
    const reason = loggedError(log, first.timeNs / 1e6) ?? first.error ?? 'no response';
    const sentence = `${errors.length} of ${all.length} "${f}" operations failed without any fault: ${reason}`;
    return { rule: 'calmError', subject: `error of ${f}`, sentence };
  });
}

/** False for a follower, for a node that still starts, and for a leader that another one has replaced. */
function isOfServingNode(error: Op, served: readonly Op[]): boolean {
  const isOwn = (op: Op): boolean => answererOf(op) === answererOf(error);
  const { before = [], after = [] } = Object.groupBy(served, ({ index }) => (index < error.index ? 'before' : 'after'));
  return served.length === 0 || (before.some(isOwn) && (after.length === 0 || after.some(isOwn)));
}

function answererOf({ node, answeredBy = node }: Op): string | undefined {
  return answeredBy;
}

/** The error that a log has around a time, or at its end if that is null. */
function loggedError(path: string | null, atMs: number | null): string | null {
  using log = orElse(() => new LogLines(path ?? ''), null);
  if (log === null) return null;
  const [from, to] =
    atMs === null ? [0, log.count] : [log.firstAfter(atMs - near.beforeMs), log.firstAfter(atMs + near.afterMs)];
  const lines = log.texts(Math.max(from, to - near.lines), to);
  const at = firstErrorLine(lines);
  return at < 0 ? null : gistOfLine(messageAt(lines, at));
}

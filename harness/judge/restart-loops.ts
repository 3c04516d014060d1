import type { NodeActivity, SeenActivity } from '#interfaces';
import { attemptsMin } from './outages/failure-streak.ts';
import { medianMs, type Span } from './request-timing.ts';
import { lastingMs, type RunCourse } from './role-facts.ts';

/** A node that has failed at each of its `starts` in the time `forMs` after the last heal. */
export type RestartLoop = Readonly<{ node: string; starts: number; forMs: number }>;

/** A node starts again within this time after an exit. */
const restartMs = 2000;
/** A run watches a new life for this long, because a program may fail only when it has loaded. */
const provingMs = 5000;

/** The nodes that ran well before the faults, and have not started well since. Pure. */
export function restartLoops(course: RunCourse, { atMs, isWhole, nodes }: SeenActivity): readonly RestartLoop[] {
  if (course.faults.length === 0 || !isWhole) return [];
  return nodes.flatMap((one) => loopOf(one, course, atMs) ?? []);
}

/** Whether a node has started again since the first fault, and has neither lasted nor finished a job yet. Pure. */
export function mayStillLoop(
  { ageMs, hasFinished, failures }: NodeActivity,
  { firstFaultMs }: RunCourse,
  atMs: number,
): boolean {
  const last = failures.at(-1);
  if (atMs - (ageMs ?? 0) < firstFaultMs || (last?.isMended ?? hasFinished)) return false;
  return (ageMs ?? 0) < provingMs;
}

function loopOf(
  { node, ageMs, firstStartAgoMs, hasFinished, failures, traffic }: NodeActivity,
  { beganMs, firstFaultMs, healedMs, recoveryMs }: RunCourse,
  atMs: number,
): RestartLoop | null {
  if (firstStartAgoMs === null) return null;
  const lives = failures.map((life) => ({ ...life, fromMs: atMs - life.agoMs - life.lifeMs, toMs: atMs - life.agoMs }));
  const late = lives.filter(({ fromMs }) => fromMs >= healedMs);
  const forMs = (late.at(-1)?.fromMs ?? 0) - healedMs;
  if (late.length < attemptsMin || forMs < recoveryMs) return null;
  const usualMs = medianMs(late);
  const hasLasted = ({ fromMs, toMs }: Span): boolean => toMs - fromMs > 2 * usualMs + lastingMs;
  const hasRecovered =
    late.some(({ isMended }) => isMended === true) ||
    hasLasted({ fromMs: atMs - (ageMs ?? 0), toMs: atMs }) ||
    hasLasted({ fromMs: healedMs + restartMs, toMs: late[0]?.fromMs ?? 0 });
  // Some workers end each job with an error status. So the node must have behaved differently before the faults.
  const early = lives.filter(({ toMs }) => toMs < firstFaultMs);
  const calmMs = firstFaultMs - Math.max(atMs - firstStartAgoMs, ...early.map(({ toMs }) => toMs + restartMs / 2));
  const isSilent = (traffic?.sentAgoMs ?? 0) > forMs;
  const ranWell = early.every(({ toMs }) => toMs < beganMs) && (hasFinished || isSilent || calmMs > 1.5 * usualMs);
  return ranWell && !hasRecovered ? { node, starts: late.length, forMs } : null;
}

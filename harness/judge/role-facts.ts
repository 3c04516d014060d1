/** Decides for each role whether it was seen at work, and whether its nodes keep failing without a fault. */

import type { Op } from '#checker';
import type { NodeActivity, Role, SeenActivity } from '#interfaces';
import { hitNodes } from '#nemesis';
import { recoveryMs } from '../run/failure-streak.ts';
import { faultWindows, partsOfWindow } from './fault-windows.ts';

/**
 * `unseen`: the run cannot tell. `quiet`: it has not worked, and may have had no reason to. `never`: it has not worked. `stopped`: it worked
 * before the faults, not after them, and has no connection left. `idle`: the same with a connection, on which it may wait for work.
 */
export type RoleWork = 'seen' | 'unseen' | 'quiet' | 'never' | 'stopped' | 'idle';

/** `failing`: the nodes that keep failing without a fault. `isSettled`: a longer wait would show nothing new. */
export type RoleFacts = Readonly<{ role: string; work: RoleWork; failing: readonly string[]; isSettled: boolean }>;

/** What the history says about the roles. `beganMs`: the first success. Without a fault, `healedMs` is the same, and `firstFaultMs` infinite. */
export type RunCourse = Readonly<{
  beganMs: number;
  firstFaultMs: number;
  healedMs: number;
  hit: ReadonlySet<string>;
  successes: readonly Op[];
}>;

/** An exit within this time after the faults may be their consequence, if its life began before they ended. */
const afterFaultsMs = 10_000;
/** One exit may be chance. */
const failuresMin = 2;
/** A life has lasted if it is longer than twice the longest failed one, plus this. */
const lastingMs = 2000;
/** So many operations should have given a worker something to do. */
const successesMin = 5;

/** Pure. */
export function roleFacts(roles: readonly Role[], course: RunCourse, seen: SeenActivity): readonly RoleFacts[] {
  return roles.map((role) => {
    const nodes = seen.nodes.filter(({ node }) => role.nodes.includes(node));
    const work = workOf(role, course, { ...seen, nodes });
    const lives = role.restarts === true ? nodes.map((node) => livesOf(node, course, seen.atMs)) : [];
    return {
      role: role.name,
      work: ['stopped', 'idle'].includes(work) && !seen.isWhole ? 'unseen' : work,
      failing: lives.flatMap(({ node, isFailing }) => (isFailing ? node : [])),
      isSettled: !['never', 'stopped', 'idle'].includes(work) && lives.every(({ hasLasted }) => hasLasted),
    };
  });
}

/** Pure. */
export function runCourse(ops: readonly Op[]): RunCourse {
  const windows = faultWindows(ops).filter(({ fault }) => fault !== null);
  const struck = windows.filter(({ outcome }) => outcome === 'effective').flatMap(partsOfWindow);
  const successes = ops.filter(({ type, process }) => type === 'ok' && process !== 'nemesis');
  const beganMs = ((successes[0] ?? ops.at(-1))?.timeNs ?? 0) / 1e6;
  const healedNs = (ops.findLast(({ process, f }) => process === 'nemesis' && f === 'heal-all') ?? ops.at(-1))?.timeNs;
  return {
    beganMs,
    firstFaultMs: (windows[0]?.injectedNs ?? Number.POSITIVE_INFINITY) / 1e6,
    healedMs: windows.length === 0 ? beganMs : (healedNs ?? 0) / 1e6,
    hit: new Set(
      struck.flatMap((fault) => (fault.kind === 'overlap' || fault.kind === 'quorum' ? [] : hitNodes(fault))),
    ),
    successes,
  };
}

/** One node at work is enough, because the others may be its standbys. */
function workOf(
  role: Role,
  { firstFaultMs, healedMs, hit, successes }: RunCourse,
  { atMs, nodes }: SeenActivity,
): RoleWork {
  if (role.servesClients)
    return successes.some(({ node = '', answeredBy = node }) => role.nodes.includes(answeredBy)) ? 'seen' : 'unseen';
  const all = nodes.flatMap(({ traffic, hasFinished }) => (traffic === undefined ? [] : { ...traffic, hasFinished }));
  // A server only works when it is asked. All data of a short life looks like that of a start.
  if (all.some(({ wasCalled, hasFinished, sentAgoMs }) => wasCalled || (hasFinished && sentAgoMs !== null)))
    return 'seen';
  const hasWorked = all.some(({ hasTalked, lastWorkAgoMs }) => hasTalked || lastWorkAgoMs !== null);
  if (all.length === 0 || all.some(({ sharesFiles }) => sharesFiles)) return hasWorked ? 'seen' : 'unseen';
  const mayRest = role.faults?.length === 0 || all.some(({ link }) => link === 'waiting');
  const isSpare = role.isPortless !== true && !role.nodes.some((node) => hit.has(node));
  if (!hasWorked) return mayRest || isSpare ? 'quiet' : 'never';

  const timesOf = (field: 'firstWorkAgoMs' | 'lastWorkAgoMs' | 'sentAgoMs'): readonly number[] =>
    all.flatMap(({ [field]: agoMs }) => (agoMs === null ? [] : atMs - agoMs));
  const hasStopped =
    Math.min(...timesOf('firstWorkAgoMs')) < firstFaultMs && Math.max(...timesOf('lastWorkAgoMs')) < healedMs;
  if (mayRest || !hasStopped) return 'seen';
  if (all.every(({ link }) => link === 'none')) return 'stopped';
  const quietSinceNs = Math.max(healedMs, ...timesOf('sentAgoMs')) * 1e6;
  const since = successes.filter(({ timeNs, final }) => timeNs > quietSinceNs && final !== true);
  return since.length >= successesMin ? 'idle' : 'seen';
}

/** A node may fail again and again while its database recovers. So after a fault, only failures that go on count. */
function livesOf(
  { node, ageMs, failures }: NodeActivity,
  { beganMs, firstFaultMs, healedMs }: RunCourse,
  atMs: number,
): Readonly<{ node: string; isFailing: boolean; hasLasted: boolean }> {
  const all = failures.map(({ agoMs, lifeMs }) => ({ startMs: atMs - agoMs - lifeMs, endMs: atMs - agoMs, lifeMs }));
  const early = all.filter(({ startMs, endMs }) => startMs > beganMs && endMs < firstFaultMs);
  const late = all.filter(({ endMs }) => endMs > healedMs + afterFaultsMs);
  const suspect = [
    ...late,
    ...all.filter(({ startMs, endMs }) => startMs >= healedMs || (endMs > beganMs && endMs < firstFaultMs)),
  ];
  const hasLasted = suspect.every(({ lifeMs }) => (ageMs ?? 0) > 2 * lifeMs + lastingMs);
  const goesOn = !hasLasted && late.length >= failuresMin && late.some(({ endMs }) => endMs > healedMs + recoveryMs);
  const isCertain = early.length >= failuresMin;
  return { node, isFailing: isCertain || goesOn, hasLasted: isCertain || hasLasted };
}

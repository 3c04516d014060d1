/** Decides for each role whether it was seen at work, and whether its nodes keep failing without a fault. */

import type { Op } from '#checker';
import type { NodeActivity, Role, SeenActivity, SystemProfile } from '#interfaces';
import { faultTraits, hitNodes, timesOf } from '#nemesis';
import { faultWindows, partsOfWindow } from './fault-windows.ts';

/**
 * `unseen`: the run cannot tell. `quiet`: it has not worked, and may have had no reason to. `never`: it has not worked. `stopped`: it worked
 * before the faults, not after them, and has no connection left. `idle`: the same with a connection, on which it may wait for work.
 */
export type RoleWork = 'seen' | 'unseen' | 'quiet' | 'never' | 'stopped' | 'idle';

/** `failing`: the nodes that keep failing without a fault. `isSettled`: a longer wait would show nothing new. */
export type RoleFacts = Readonly<{
  role: string;
  work: RoleWork;
  /** The nodes that have stopped, while others of the role go on. Absent: `work` is about all of them. */
  stoppedNodes?: readonly string[];
  failing: readonly string[];
  isSettled: boolean;
}>;

/** What the history says about the roles. `beganMs`: the first success. Without a fault, `healedMs` is the same, and `firstFaultMs` infinite. */
export type RunCourse = Readonly<{
  beganMs: number;
  firstFaultMs: number;
  healedMs: number;
  /** The time after that within which the system has to work again. */
  recoveryMs: number;
  hit: ReadonlySet<string>;
  /** Each fault, from its injection to the end of its heal, with the nodes that it has ended. */
  faults: readonly Readonly<{ fromMs: number; toMs: number; ended: readonly string[] }>[];
  successes: readonly Op[];
}>;

type Life = NodeActivity['failures'][number] & Readonly<{ startMs: number; endMs: number }>;

/** An exit within this time after the faults may be their consequence, if its life began before they ended. */
const afterFaultsMs = 10_000;
/** One exit may be chance. */
const failuresMin = 2;
/** This share of the faults may still end a life that began after them. */
const unluckyShare = 1 / 10;
/** A life that fails sooner may have been refused at its start, as while its database recovers. */
const startedMs = 1000;
/** A life has lasted if it is longer than twice the longest failed one, plus this. */
export const lastingMs = 2000;
/** So many operations should have given a worker something to do. */
const successesMin = 5;

/** Pure. */
export function roleFacts(roles: readonly Role[], course: RunCourse, seen: SeenActivity): readonly RoleFacts[] {
  return roles.map((role) => {
    const nodes = seen.nodes.filter(({ node }) => role.nodes.includes(node));
    const ofRole = workOf(role, course, { ...seen, nodes });
    const stoppedNodes = ofRole === 'seen' ? stoppedAmong(role, course, { ...seen, nodes }) : [];
    const work = stoppedNodes.length > 0 ? 'stopped' : ofRole;
    const lives =
      role.restarts === true
        ? nodes.map((node) => livesOf(node, course, { atMs: seen.atMs, isWorker: !role.servesClients }))
        : [];
    return {
      role: role.name,
      work: ['stopped', 'idle'].includes(work) && !seen.isWhole ? 'unseen' : work,
      ...(stoppedNodes.length > 0 && seen.isWhole && { stoppedNodes }),
      failing: lives.flatMap(({ node, isFailing }) => (isFailing ? node : [])),
      isSettled: !['never', 'stopped', 'idle'].includes(work) && lives.every(({ hasLasted }) => hasLasted),
    };
  });
}

/** Pure. */
export function runCourse(ops: readonly Op[], profile: Pick<SystemProfile, 'times'> = {}): RunCourse {
  const windows = faultWindows(ops).filter(({ fault }) => fault !== null);
  const struck = windows.filter(({ outcome }) => outcome === 'effective').flatMap(partsOfWindow);
  const successes = ops.filter(({ type, process }) => type === 'ok' && process !== 'nemesis');
  const beganMs = ((successes[0] ?? ops.at(-1))?.timeNs ?? 0) / 1e6;
  const healedNs = (ops.findLast(({ process, f }) => process === 'nemesis' && f === 'heal-all') ?? ops.at(-1))?.timeNs;
  return {
    beganMs,
    firstFaultMs: (windows[0]?.injectedNs ?? Number.POSITIVE_INFINITY) / 1e6,
    healedMs: windows.length === 0 ? beganMs : (healedNs ?? 0) / 1e6,
    recoveryMs: timesOf(profile).recovery.ms,
    hit: new Set(
      struck.flatMap((fault) => (fault.kind === 'overlap' || fault.kind === 'quorum' ? [] : hitNodes(fault))),
    ),
    faults: windows.map((window) => ({
      fromMs: window.injectedNs / 1e6,
      toMs: (window.healedNs ?? Number.POSITIVE_INFINITY) / 1e6,
      ended: partsOfWindow(window).flatMap((fault) =>
        'nodes' in fault && faultTraits(fault.kind).family === 'down' ? fault.nodes : [],
      ),
    })),
    successes,
  };
}

/** The workers that have worked before the faults, and have had neither traffic nor a connection since. So they are no standbys either. */
function stoppedAmong(role: Role, course: RunCourse, seen: SeenActivity): readonly string[] {
  if (role.servesClients || seen.nodes.some(({ traffic }) => traffic?.wasCalled === true)) return [];
  const hasStopped = (one: NodeActivity): boolean =>
    seen.atMs - (one.traffic?.sentAgoMs ?? 0) < course.healedMs &&
    workOf(role, course, { ...seen, nodes: [one] }) === 'stopped';
  return seen.nodes.filter(hasStopped).map(({ node }) => node);
}

/** One node at work is enough here, because the others may be its standbys. */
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
  if (!hasWorked) return mayRest || isSpare || role.mayIdle === true ? 'quiet' : 'never';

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
  course: RunCourse,
  { atMs, isWorker }: Readonly<{ atMs: number; isWorker: boolean }>,
): Readonly<{ node: string; isFailing: boolean; hasLasted: boolean }> {
  const { beganMs, firstFaultMs, healedMs, recoveryMs, faults } = course;
  const all = failures.map(
    (life): Life => ({ ...life, startMs: atMs - life.agoMs - life.lifeMs, endMs: atMs - life.agoMs }),
  );
  const early = all.filter(({ startMs, endMs }) => startMs > beganMs && endMs < firstFaultMs);
  const between = isWorker ? all.filter((life) => life.endMs > firstFaultMs && isUnprovoked(node, life, course)) : [];
  const late = all.filter(({ endMs }) => endMs > healedMs + afterFaultsMs);
  const suspect = [
    ...late,
    ...all.filter(({ startMs, endMs }) => startMs >= healedMs || (endMs > beganMs && endMs < firstFaultMs)),
  ];
  const hasLasted = suspect.every(({ lifeMs, isMended = false }) => isMended || (ageMs ?? 0) > 2 * lifeMs + lastingMs);
  const goesOn = !hasLasted && late.length >= failuresMin && late.some(({ endMs }) => endMs > healedMs + recoveryMs);
  const isCertain =
    early.length >= failuresMin || early.length + between.length >= Math.max(failuresMin, faults.length * unluckyShare);
  return { node, isFailing: isCertain || goesOn, hasLasted: isCertain || hasLasted };
}

/** Whether a life has started well and then failed, while clients were served and no fault was in force. The heal of a kill may have started it. */
function isUnprovoked(node: string, life: Life, { faults, successes }: RunCourse): boolean {
  const { startMs, endMs, lifeMs, followsFinish = false } = life;
  const touching = faults.filter(({ fromMs, toMs }) => fromMs <= endMs && startMs <= toMs);
  const isCalm = touching.every(({ fromMs, toMs, ended }) => ended.includes(node) && fromMs < startMs && toMs < endMs);
  const healsMs = faults.map(({ toMs }) => toMs).filter((toMs) => toMs < endMs);
  // The life of a periodic job may be too short for any operation.
  const sinceMs = Math.max(followsFinish ? 0 : startMs, ...healsMs);
  const wasServed = successes.some(({ timeNs }) => timeNs / 1e6 > sinceMs && timeNs / 1e6 < endMs);
  return isCalm && wasServed && (lifeMs >= startedMs || followsFinish);
}

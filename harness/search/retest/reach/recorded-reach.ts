/** Chooses from the failing runs of a test file what its key `reached` records. Pure. */

import type { Op } from '#checker';
import { faultWindows, type Violation } from '#harness/judge';
import type { DiskCall, Place, UnexpectedExit } from '#interfaces';
import type { Reach, RunReach } from './reach.ts';
import { readPlace, writtenPlace } from './written-place.ts';

/** The first time that a run has reached a place. `isRoutine`: its first successful operation did, so the amount of work says enough. `isOfStart`: a start reaches it too. */
type Visit = Readonly<{ place: Place; atMs: number; isRoutine: boolean; isOfStart: boolean; isInFault: boolean }>;

/** What a failing run has reached before its violation, by written place. Functions are in the order of their first entries. */
export type FailingReach = Readonly<{ served: RunReach['served']; visits: ReadonlyMap<string, Visit> }>;

/** A place that all failing runs have reached, with its time in each. `isRoutine`: it makes no piece of its own. */
type Shared = Readonly<{ text: string; place: Place; timesMs: readonly number[]; isRoutine: boolean; isCalm: boolean }>;

/** Places that are first reached within this time of each other, in every run, are one piece of code. */
const pieceMs = 50;
const most = { pieces: 6, calls: 2, lineLength: 80 } as const;
const callsOnNames: readonly DiskCall[] = ['rename', 'unlink', 'truncate', 'create'];
/** A program gets these for a mistake that it has not noticed. */
const suddenSignals: readonly string[] = ['SIGSEGV', 'SIGBUS', 'SIGFPE'];

/** Leaves out what only a start has reached, because the steps demand that, and the code with which a program reports its failure. */
export function failingReach(
  { served, places }: RunReach,
  violation: Violation,
  { ops, exits }: Readonly<{ ops: readonly Op[]; exits: readonly Pick<UnexpectedExit, 'exit'>[] }>,
): FailingReach {
  const endMs = violation.atMs ?? Number.POSITIVE_INFINITY;
  const isSudden = exits.some(
    ({ exit }) => exit !== undefined && 'signal' in exit && suddenSignals.includes(exit.signal),
  );
  const crashed = isSudden ? (violation.place ?? '').split(/[^\w$]+/) : [];
  const mayReport = (place: Place, atMs: number): boolean =>
    violation.family === 'report' &&
    atMs > endMs - pieceMs &&
    place.kind !== 'call' &&
    !(place.kind === 'function' && crashed.includes(place.name.replace(/.*[^\w$]/, '')));
  const routineNs = ops.find(({ type }) => type === 'ok')?.timeNs ?? 0;
  const windows = faultWindows(ops);
  const starting = places.filter(({ occurrences }) => occurrences.some(({ isStarting }) => isStarting));
  const ofStart = new Set(starting.flatMap(({ place }) => [textOf(place), ...callersOf(place)]));
  const visits = new Map<string, Visit>();
  for (const { place, occurrences } of places) {
    const [text, atNs] = [textOf(place), occurrences.find(({ isStarting }) => !isStarting)?.atNs];
    if (atNs === undefined) continue;
    const atMs = atNs / 1e6;
    if (atMs > endMs || mayReport(place, atMs) || atMs >= (visits.get(text)?.atMs ?? Number.POSITIVE_INFINITY))
      continue;
    visits.set(text, {
      place,
      atMs,
      isRoutine: atNs <= routineNs,
      isOfStart: ofStart.has(text) && !isOnNames(place),
      isInFault: windows.some(({ injectedNs, healedNs }) => injectedNs <= atNs && atNs <= (healedNs ?? atNs)),
    });
  }
  return { served, visits };
}

/** Null: there is no run. */
export function recordedReach(runs: readonly FailingReach[]): Reach | null {
  const [first] = runs;
  if (first === undefined) return null;
  const counts = Object.keys(first.served)
    .toSorted()
    .map((f) => [f, Math.min(...runs.map(({ served }) => served[f] ?? 0))] as const)
    .filter(([, count]) => count > 1);
  const shared = [...first.visits].flatMap(([text, { place }]): readonly Shared[] => {
    const visits = runs.flatMap((run) => run.visits.get(text) ?? []);
    if (visits.length < runs.length || !isTelling(place)) return [];
    const isRoutine = visits.every((one) => one.isRoutine) || visits.some((one) => one.isOfStart);
    const isCalm = !visits.some((one) => one.isInFault);
    return [{ text, place, timesMs: visits.map(({ atMs }) => atMs), isRoutine, isCalm }];
  });
  const code = piecesOf(shared);
  return { operations: Object.fromEntries(counts), ...(code.length > 0 && { code }) };
}

/** The pieces that change the disk come first, then those that need no fault, and then those that need the most time. */
function piecesOf(shared: readonly Shared[]): readonly (readonly string[])[] {
  const groups: Shared[][] = [];
  for (const one of shared.filter(({ isRoutine }) => !isRoutine)) {
    const isNear = ([head]: readonly Shared[]): boolean =>
      head?.timesMs.every((ms, run) => Math.abs(ms - (one.timesMs[run] ?? 0)) <= pieceMs) === true;
    const group = groups.find(isNear);
    if (group === undefined) groups.push([one]);
    else group.push(one);
  }
  const ranked = groups
    .map((group) => ({
      piece: pieceOf(group),
      weight: 2 * Number(group.some(({ place }) => place.kind === 'call')) + Number(group.some(({ isCalm }) => isCalm)),
      atMs: Math.min(...(group[0]?.timesMs ?? [])),
    }))
    .filter(({ piece }) => piece.length > 0)
    .toSorted((one, other) => other.weight - one.weight || other.atMs - one.atMs)
    .slice(0, most.pieces);
  const pieces = ranked.map(({ piece }) => piece);
  // Only a usual function with its call shows whether a build inlines or strips its functions, or has removed one.
  const hasFunction = pieces.flat().some((text) => readPlace(text).place.kind === 'entry');
  const [usual] = shared
    .filter(({ place, isRoutine }) => isRoutine && callersOf(place).length > 0)
    .toSorted((one, other) => Math.max(...one.timesMs) - Math.max(...other.timesMs));
  const caller = usual && callersOf(usual.place).find((text) => shared.some((one) => one.text === text));
  return hasFunction && usual !== undefined && caller !== undefined ? [...pieces, [caller, usual.text]] : pieces;
}

/** The most telling calls of a group, the function that makes them or else its first one, and a line of the log for a program without functions. */
function pieceOf(group: readonly Shared[]): readonly string[] {
  const ofKind = (kind: Place['kind']): readonly Shared[] => group.filter(({ place }) => place.kind === kind);
  const onNames = group.filter(({ place }) => isOnNames(place));
  const calls = (onNames.length > 0 ? onNames : ofKind('call')).slice(-most.calls);
  const callsIn = ({ text }: Shared): number => calls.filter(({ place }) => callersOf(place).includes(text)).length;
  const functions = ofKind('function');
  const mostCalls = Math.max(1, ...functions.map(callsIn));
  // An outer function may run without the calls.
  const entry = calls.length === 0 ? functions[0] : functions.findLast((one) => callsIn(one) === mostCalls);
  // During a fault, a line is often only a complaint about it.
  const line = ofKind('line').find(({ isCalm }) => isCalm || calls.length > 0);
  return [entry ?? [], calls, line ?? []].flat().map(({ text }) => text);
}

function isTelling(place: Place): boolean {
  if (place.kind === 'line') return place.words !== '' && place.words.length <= most.lineLength;
  return place.kind === 'function' || (place.call !== 'open' && place.call !== 'read');
}

function isOnNames(place: Place): boolean {
  return place.kind === 'call' && callsOnNames.includes(place.call);
}

function callersOf(place: Place): readonly string[] {
  return place.kind === 'call' ? place.stack.map((name) => textOf({ kind: 'function', name })) : [];
}

/** A call is written without its stack, because that differs between builds. */
function textOf(place: Place): string {
  return writtenPlace({ place: place.kind === 'call' ? { ...place, stack: [] } : place, files: null });
}

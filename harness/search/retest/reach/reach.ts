/** The key `reached` of a test file: what the failing runs have reached, and what a pass therefore has to show. Pure. */

import { counted, type Reason } from '#foundation';
import { partSubject, type WantedProof } from '#harness/judge';
import type { ReachedPlace } from '#interfaces';
import { isNamed } from '#nemesis';
import { readPlace } from './written-place.ts';

/**
 * `operations`: how many of each name have succeeded in every failing run. `code`: pieces of the program that all of them have reached. Each
 * piece is a list of places, of which one is enough. So a build may rename or inline the function, or make other calls in it.
 */
export type Reach = Readonly<{
  operations?: Readonly<Record<string, number>> | undefined;
  code?: readonly (readonly string[])[] | undefined;
}>;

/** The successful operations of a run by name, and its places. */
export type RunReach = Readonly<{ served: Readonly<Record<string, number>>; places: readonly ReachedPlace[] }>;

/** The functions that a run has to watch. */
export function watchedFunctions({ code = [] }: Reach): readonly string[] {
  return code.flat().flatMap((text) => {
    const { place } = readPlace(text);
    return place.kind === 'entry' ? place.name : [];
  });
}

/** The subjects of `reachProofs` that a run shows. */
export function reachShown({ operations = {}, code = [] }: Reach, { served, places }: RunReach): readonly string[] {
  return [
    ...Object.entries(operations).flatMap(([f, count]) => ((served[f] ?? 0) >= leastOf(count) ? workSubject(f) : [])),
    ...code.filter((piece) => piece.some((text) => isReached(text, places))).map(pieceSubject),
  ];
}

/** `passed`: the runs that have passed. `runs`: how many of them have to show each part. */
export function reachProofs(
  { operations = {}, code = [] }: Reach,
  passed: readonly RunReach[],
  runs: number,
): readonly WantedProof[] {
  const ofWork = Object.entries(operations).map(([f, count]): WantedProof => {
    const counts = passed.map(({ served }) => served[f] ?? 0).filter((now) => now < leastOf(count));
    const now = `only ${counted(Math.max(0, ...counts), 'time')} or less in ${counts.length} of ${counted(passed.length, 'run')} now`;
    const why = `"${f}" succeeded at least ${counted(count, 'time')} in each failing run, and ${now}. If that is intended, lower its number under "reached"`;
    return { subject: workSubject(f), isRequired: true, runs, why, reasonId: 'lessReach' };
  });
  const all = passed.flatMap(({ places }) => places);
  // A compiler that inlines a function may keep its symbol. The calls of that function are then made without its entry.
  const inlines = code.some(
    (piece) => piece.some((one) => isIdle(one, all)) && piece.some((one) => isReached(one, all)),
  );
  const ofCode = code.map((piece): WantedProof => {
    const subject = pieceSubject(piece);
    const kinds = piece.map((text) => readPlace(text).place.kind);
    if (!kinds.includes('call') && (inlines || !piece.some((text) => isListed(text, all)))) {
      const why = kinds.includes('entry') ? 'this build has inlined, renamed or stripped it' : 'no run has logged it';
      return { subject, isRequired: false, why };
    }
    const count = passed.filter(({ places }) => piece.some((text) => isReached(text, places))).length;
    const now = count === 0 ? 'no run does now' : `only ${count} of ${counted(passed.length, 'run')} now`;
    const why = `every failing run reached "${piece[0]}", and ${now}. If the fix has removed that code, delete its entry under "reached"; otherwise give the steps more work`;
    return { subject, isRequired: true, runs, why, reasonId: 'lessReach' };
  });
  return [...ofWork, ...ofCode];
}

/**
 * For a file without `operations`: whether all runs of a stored plan have completed clearly less than half as many operations of one name as
 * the failing one. A program that serves nobody never gives a wrong answer. Null: they have not, or there is no run.
 */
export function lostService(stored: RunReach['served'], now: readonly RunReach['served'][]): Reason | null {
  for (const [f, was] of now.length === 0 ? [] : Object.entries(stored)) {
    const is = Math.max(...now.map((served) => served[f] ?? 0));
    // One run may differ by two standard deviations.
    if (is >= leastOf(was) || was - is <= 2 * Math.sqrt(was + is)) continue;
    const sentence = `"${f}" succeeded ${counted(was, 'time')} in the stored run, and only ${counted(is, 'time')} now`;
    return { id: 'servesLess', sentence };
  }
  return null;
}

/** A fix may be slower, or refuse what the bug has accepted. */
function leastOf(count: number): number {
  return Math.floor(count / 2);
}

function workSubject(f: string): string {
  return partSubject(`the operation "${f}"`);
}

function pieceSubject([first = '']: readonly string[]): string {
  return partSubject(first);
}

function isReached(text: string, places: readonly ReachedPlace[]): boolean {
  // A start runs much of the same code, for other reasons.
  return matching(text, places).some(({ occurrences }) => occurrences.some(({ isStarting }) => !isStarting));
}

/** Whether the build has this function, or has made this call or line. */
function isListed(text: string, places: readonly ReachedPlace[]): boolean {
  return matching(text, places).length > 0;
}

function isIdle(text: string, places: readonly ReachedPlace[]): boolean {
  const own = matching(text, places);
  return own.some(({ place }) => place.kind === 'function') && !isReached(text, own);
}

function matching(text: string, places: readonly ReachedPlace[]): readonly ReachedPlace[] {
  const { place: wanted } = readPlace(text);
  return places.filter(({ place }) => {
    if (wanted.kind === 'entry') return place.kind === 'function' && isNamed(place.name, wanted.name);
    if (wanted.kind === 'line') return place.kind === 'line' && place.words === wanted.words;
    if (wanted.kind !== 'call' || place.kind !== 'call') return false;
    // The usual fix for a file that is overwritten in place is to rename a copy.
    const isCopy = place.call === 'rename' && ['create', 'truncate'].includes(wanted.call);
    return (isCopy || place.call === wanted.call) && place.files === wanted.files;
  });
}

/** The words for an account. They are the same for runs, hunts, nights, test files and certificates, on screens and on pages. */

import { type AnswerPart, counted, untestedLabel, withShortNames } from '#foundation';
import { faultSubject, subjectText } from '../proofs.ts';
import type { Stake } from '../verdict/evidence.ts';
import {
  anyFault,
  effectSubject,
  heldThreads,
  isPromise,
  isTurnSubject,
  promiseSubject,
  workloadSubject,
} from '../verdict/subjects.ts';
import type { Account, MissingProof } from './account.ts';

/**
 * The subjects that were not tested for one reason. `reason` continues their list. `isOfBug`: a known bug stood in the way.
 * `isMain`: a fault or a promise is among them (default: false).
 */
export type Untested = Readonly<{ names: readonly string[]; reason: string; isOfBug: boolean; isMain?: boolean }>;

/** `stake`: only of a promise. `runs` null: the account only knows that it was tested. */
export type TestedItem = Readonly<{ name: string; stake: string | null; runs: number | null }>;

const promisesInItem = 4;

/** Names that begin with the first words share the second ones. */
const sharedStarts: readonly (readonly [start: string, shared: string, separator?: string])[] = [
  ['the workload ', 'the workloads '],
  ['the assertion ', 'the assertions '],
  ['on real nodes: ', 'on real nodes: '],
  ['other values of ', 'other values of '],
  ['right responses in ', 'right responses in '],
  ['faults just after a node ', 'faults just after a node ', ' or '],
];

/** `untested` comes from `untestedOf`. Pages take its label as their heading. */
export function notTestedPart(untested: readonly Untested[]): AnswerPart & Readonly<{ label: string }> {
  return { label: untestedLabel, items: limitPhrases(untested).map((text) => `${bare(text)}.`) };
}

/** Each promise that was at stake and held, such as `that writes outlast a kill (31 keys)`. */
export function keptPromises({ tested }: Pick<Account, 'tested'>): readonly string[] {
  return withSharedStarts(
    tested.flatMap(({ subject, stake }) => (stake === undefined ? [] : `${nameOf(subject)} (${stakeText(stake)})`)),
  );
}

/** All that was tested, for a table: the promises, the workloads, the faults, and then the rest. */
export function testedItems({ tested }: Pick<Account, 'tested'>): readonly TestedItem[] {
  const kinds = [promiseSubject(''), workloadSubject(''), faultSubject(''), heldThreads];
  const rank = (subject: string): number => [...kinds, ''].findIndex((start) => subject.startsWith(start));
  // A fault that had its turn or an effect is not tested by that.
  return tested
    .filter(({ subject }) => subject !== anyFault && !isTurnSubject(subject) && !subject.startsWith(effectSubject('')))
    .toSorted((one, other) => rank(one.subject) - rank(other.subject))
    .map(({ subject, shown, stake }) => ({
      name: subject.startsWith(faultSubject('')) ? `the fault ${nameOf(subject)}` : nameOf(subject),
      stake: stake === undefined ? null : stakeText(stake),
      runs: rank(subject) < kinds.length ? shown : null,
    }));
}

/** `keptPromises` as items under `Tested`. An item holds only three lines. */
export function promiseItems(kept: readonly string[]): readonly string[] {
  const groups = [...Map.groupBy(kept, (_, at) => Math.floor(at / promisesInItem)).values()];
  return groups.map((own, at) => `${at === 0 ? 'Promises' : 'Also'}: ${own.join('; ')}.`);
}

/** Such as `3 of 4 promises were tested and held`. */
export function promisesText({ tested, missing }: Account): string {
  const kept = tested.filter(({ subject }) => isPromise(subject)).length;
  const all = kept + missing.filter(({ subject }) => isPromise(subject)).length;
  if (kept === 0) return 'no violation was found';
  return `${kept} of ${counted(all, 'promise')} ${kept === 1 ? 'was' : 'were'} tested and held`;
}

export function untestedOf(missing: readonly MissingProof[]): readonly Untested[] {
  const groups = Map.groupBy(telling(missing), (proof) => reasonText(proof) || proof.subject);
  return [...groups.values()].map((proofs) => ({
    names: [...new Set(proofs.map(({ subject }) => nameOf(subject)))],
    reason: proofs.map(reasonText)[0] ?? '',
    isOfBug: proofs.some(({ excuses }) => excuses.length > 0),
    ...(proofs.some(({ subject }) => isPromise(subject) || subject.startsWith(faultSubject(''))) && { isMain: true }),
  }));
}

export function untestedPhrase({ names, reason }: Untested): string {
  return `${withSharedStarts(names).join(', ')}${reason}`;
}

/** An item holds only three lines, so each reason gets its own. Known bugs come first, because a full screen loses its last items. */
export function limitPhrases(untested: readonly Untested[] = []): readonly string[] {
  const sorted = untested.toSorted((one, other) => Number(other.isOfBug) - Number(one.isOfBug));
  return sorted.map((one) => withShortNames(untestedPhrase(one)));
}

/** For a sentence: `not tested: kill, crash, because of ABC-12`. Empty: nothing is missing. */
export function untestedClause(untested: readonly Untested[]): string {
  return untested.length === 0 ? '' : `not tested: ${untested.map(untestedPhrase).join('; ')}`;
}

function withSharedStarts(names: readonly string[]): readonly string[] {
  const groups = Map.groupBy(names, (name) => sharedStarts.find(([start]) => name.startsWith(start)) ?? name);
  return [...groups].flatMap(([starts, own]) =>
    typeof starts === 'string' || own.length === 1
      ? own
      : `${starts[1]}${own.map((name) => name.slice(starts[0].length)).join(starts[2] ?? ', ')}`,
  );
}

function stakeText({ count, unit, longestMs }: Stake): string {
  return `${counted(count, unit)}${longestMs === undefined ? '' : `, at most ${(longestMs / 1000).toFixed(1)} s`}`;
}

/** Leaves out `kill@db` beside `kill`, and "any fault" beside the name of one. */
function telling(missing: readonly MissingProof[]): readonly MissingProof[] {
  const subjects = missing.map(({ subject }) => subject);
  const names = subjects.map(nameOf);
  const hasNamedFault = subjects.some((subject) => subject !== anyFault && subject.startsWith('fault:'));
  return missing.filter(({ subject }, at) => {
    if (subject === anyFault) return !hasNamedFault;
    const name = nameOf(subject);
    return names.indexOf(name) === at && !(name.includes('@') && names.includes(name.replace(/@.*/, '')));
  });
}

function reasonText({ excuses, why }: MissingProof): string {
  if (excuses.length > 0) return `, because of ${excuses.join(' and ')}`;
  return why === '' ? '' : ` (${bare(why)})`;
}

function nameOf(subject: string): string {
  if (subject === anyFault) return 'any fault';
  if (subject === heldThreads) return 'races';
  return /^(?:fault|effect|turn|part|promise):(.*)/s.exec(subject)?.[1] ?? subjectText(subject);
}

function bare(sentence: string): string {
  return sentence.replace(/\.$/, '');
}

import type { VerdictKind } from '#checker';
import { counted } from '#foundation';
import { type WantedViolation } from '../failure/violation.ts';
import { faultSubject, subjectText } from '../judge/proofs.ts';
import { outcomeOf, type Tally, tallyOf } from './laboratory/tally.ts';
import type { Attempt } from './search.ts';

/** `served`: the operations that succeeded, by function. `proved`: the subjects that were seen at work. `met`: the keys of `metDemands` (default: none). */
export type ServedAttempt = Attempt &
  Readonly<{ served: Readonly<Record<string, number>>; proved: readonly string[]; met?: readonly string[] }>;

/** The runs of one seed on the old and the new program. */
export type Pair = Readonly<{ before: ServedAttempt; now: ServedAttempt }>;

export type RetestVerdict = Readonly<{
  verdict: VerdictKind;
  outcome: 'fixed' | 'still-fails' | 'fails-otherwise' | 'serves-less' | 'proves-less' | 'too-rare';
  sentence: string;
  before: Tally;
  now: Tally;
}>;

/**
 * If a change has no effect, a seed that fails on only one program is as likely to fail on the new one. So this many fail only on the old
 * one by a chance of 1 in 128, wherever the search stops.
 */
const curedMin = 7;
const fewSeeds = 20;

/**
 * Decides whether a change has fixed the `wanted` violation. `first`: the stored plan and seed, on the new program, or a harsher run
 * that has failed, with its `name`. `demands`: the `retestDemands` of the failing run.
 */
export function retestVerdict(
  first: (Attempt & Pick<ServedAttempt, 'met'> & Readonly<{ name?: string }>) | null,
  pairs: readonly Pair[],
  wanted: WantedViolation,
  demands: ReadonlyMap<string, string> = new Map(),
): RetestVerdict {
  const before = tallyOf(
    pairs.map((pair) => pair.before),
    wanted,
  );
  const now = tallyOf(
    pairs.map((pair) => pair.now),
    wanted,
  );
  const counts = `failed ${before.same} of ${before.tries} before, ${now.same} of ${now.tries} now`;
  const ended = (verdict: VerdictKind, outcome: RetestVerdict['outcome'], sentence: string): RetestVerdict => ({
    verdict,
    outcome,
    sentence,
    before,
    now,
  });
  const ofFirst = first === null ? null : outcomeOf(first, wanted);
  if (now.same > 0) return ended('invalid', 'still-fails', `it still fails: ${counts}`);
  if (ofFirst === 'same')
    return ended(
      'invalid',
      'still-fails',
      `it still fails, with ${first?.name ?? 'the stored plan and seed'}${pairs.length === 0 ? '' : `; other seeds ${counts}`}`,
    );
  if (now.other > 0 || ofFirst === 'other')
    return ended(
      'invalid',
      'fails-otherwise',
      `the new program fails in another way${pairs.length === 0 ? '' : `; in the stored way it ${counts}`}`,
    );
  const met = new Set([first, ...pairs.map((pair) => pair.now)].flatMap((attempt) => attempt?.met ?? []));
  const [, missed] = [...demands].find(([key]) => !met.has(key)) ?? [];
  if (missed !== undefined) return ended('unknown', 'proves-less', `${counts}, but ${missed}`);
  const loss = lostService(pairs, before, now);
  if (loss !== null) return ended('unknown', 'serves-less', `${counts}, but ${loss}`);
  const passing = pairs.filter((pair) => outcomeOf(pair.before, wanted) === 'same' && pair.now.verdict === 'valid');
  const lost = lostProof(passing);
  if (lost !== null) return ended('unknown', 'proves-less', `${counts}, but ${lost}`);
  const cured = passing.length;
  if (cured >= curedMin) return ended('valid', 'fixed', `the failure is gone: ${counts}`);
  const lack = pairs.length < fewSeeds ? 'too few seeds have run' : 'the old program fails too rarely';
  return ended(
    'unknown',
    'too-rare',
    `${lack} to tell: ${counts}; ${curedMin} seeds have to fail before and pass now, and ${cured} did`,
  );
}

/**
 * A change can hide a failure: it switches off the action that caused it, or the check that saw it. One run may miss a fault by chance, so the runs are
 * summed. Null: the new program has proved about as much as the old one.
 */
function lostProof(pairs: readonly Pair[]): string | null {
  const subjects = pairs.flatMap(({ before }) => before.proved);
  // A check may have nothing to see because a fault is gone, so the faults come first.
  for (const subject of new Set([...subjects.filter((one) => one.startsWith(faultSubject(''))), ...subjects])) {
    const count = (side: keyof Pair): number => pairs.filter((pair) => pair[side].proved.includes(subject)).length;
    const was = count('before');
    const is = count('now');
    if (is < was / 2 && (was === pairs.length || isMore(was, is)))
      return `${counted(was, 'run')} of the old program saw ${subjectText(subject)} at work, and ${is === 0 ? 'none' : `only ${is}`} of the new one`;
  }
  return null;
}

/** Whether the difference is more than two standard deviations. */
function isMore(many: number, few: number): boolean {
  return many - few > 2 * Math.sqrt(many + few);
}

/** A program that serves nobody never gives a wrong answer. Null: the new one serves about as well as the old one. */
function lostService(pairs: readonly Pair[], before: Tally, now: Tally): string | null {
  // A run that failed before may have been `unknown` without its failure.
  const excused = before.unknown + before.same + before.other;
  const isMostlyUnknown = now.unknown > now.tries / 2 && isMore(now.unknown, before.unknown);
  if (isMostlyUnknown || isMore(now.unknown, excused))
    return `${counted(now.unknown, 'run')} of the new program ended unknown, and ${before.unknown} of the old one`;
  const total = (side: keyof Pair, f: string): number =>
    pairs.reduce((sum, pair) => sum + (pair[side].served[f] ?? 0), 0);
  for (const f of new Set(pairs.flatMap((pair) => Object.keys(pair.before.served)))) {
    const was = total('before', f);
    const is = total('now', f);
    if (is < was / 2 && isMore(was, is))
      return `"${f}" succeeded ${counted(was, 'time')} before, and only ${counted(is, 'time')} now`;
  }
  return null;
}

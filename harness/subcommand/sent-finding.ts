import { shellQuoted } from '#foundation';
import { fingerprintOfCheck } from '../judge/fingerprint.ts';
import { type Violation } from '../judge/violation.ts';
import { type SentFinding } from './command-result.ts';
import { fingerprintToList } from './known-findings.ts';

/** Whether a violation needs attention. `known`: a suite lists it. `baseline`: the baseline has it too. Plain data. */
export type Standing = Readonly<{
  is: 'new' | 'undecided' | 'known' | 'baseline';
  /** The entry of the suite that covers it. */
  knownAs?: string;
  /** What runs have shown about that, as a part of a sentence. Absent: none were needed. */
  evidence?: string;
}>;

/** `needs`: as in its explanation. `reproduce` null: only its files repeat the run. */
export type FindingSource = Readonly<{
  system: string | null;
  needs: readonly string[] | undefined;
  directory: string | null;
  reproduce: string | null;
}>;

/** A violation as a night gets it. */
export function sentFinding(
  violation: Violation & Readonly<{ standing?: Standing }>,
  { system, needs, directory, reproduce }: FindingSource,
): SentFinding {
  const { sentence, check, standing: { is, knownAs, evidence } = { is: 'new' } } = violation;
  const own = fingerprintToList(violation, system, needs);
  return {
    fingerprint: knownAs ?? own,
    names: { own, earlier: fingerprintOfCheck(check, system) },
    standing: is,
    ...(evidence !== undefined && { evidence }),
    sentence,
    directory,
    reproduce: reproduce ?? `npx ballotproof replay ${shellQuoted(directory ?? '')}`,
  };
}

import { commandOn } from '#foundation';
import { fingerprintsOf, type SentFinding, type Standing, type Violation } from '#harness/judge';
import { mayFollow } from '../lab/related-violations.ts';
import { fingerprintToList } from './known-findings.ts';

/** `needs`: as in its explanation. `reproduce` null: only its files repeat the run. */
type FindingSource = Readonly<{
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
  const { sentence, standing: { is, knownAs, evidence } = { is: 'new' } } = violation;
  const own = fingerprintToList(violation, system, needs);
  return {
    fingerprint: knownAs ?? own,
    names: { own, aliases: fingerprintsOf(violation, system).slice(1) },
    ...(needs !== undefined && { isExplained: true }),
    ...(mayFollow(violation, violation) && { isWrongData: true }),
    standing: is,
    ...(evidence !== undefined && { evidence }),
    sentence,
    exitWords: violation.exitWords,
    directory,
    reproduce: reproduce ?? commandOn('replay', directory ?? ''),
  };
}

/** A certificate gets its verdict and its account from `verdictOf`. Its tests state the proofs that they want, and their trials yield the evidence. */

import type { ReasonId } from '#foundation';
import {
  type Account,
  type CommandEvidence,
  type Evidence,
  evidenceOfVerdict,
  limit,
  noEvidence,
  partSubject,
  together,
  verdictOf,
  type WantedProof,
} from '#harness/judge';
import { doubtText } from '#harness/search';
import type { Trial } from './certificate.ts';
import { isCleared } from './failures.ts';

/**
 * `wanted` begins with the most basic proof, and ends with the limits of the tests. `shown`: the words of the proofs that the tests have
 * shown, apart from those of valid trials. `ofRuns`: what their runs have put at stake (default: nothing).
 */
export type Proofs = Readonly<{ wanted: readonly WantedProof[]; shown: readonly string[]; ofRuns?: Evidence }>;

/** The reason of a proof whose lack follows from that of a more basic one. */
export const notReached = 'the tests did not get that far';

/** The end of the name of a test that only compares a failure. */
export const withToday = ", with today's quorums";

export const longerTests: WantedProof = limit('the load of your clients, and faults that last longer than the tests');

/** `why`: what to say if it is missing, with the remedy. */
export function required(words: string, why: string, reasonId: ReasonId = 'notTested'): WantedProof {
  return { subject: partSubject(words), isRequired: true, why, reasonId };
}

/** A required proof that is known to be missing. `why` null: it is not, or it does not apply. */
export function lacking(words: string, why: string | null, reasonId?: ReasonId): readonly WantedProof[] {
  return why === null ? [] : [required(words, why, reasonId)];
}

/** A trial of this test was valid. */
export function testWords(what: string): string {
  return `the test of ${what}`;
}

/** The tests have convicted this control. */
export function controlWords(what: string): string {
  return `the control with ${what}`;
}

/** What the tests on the candidate had to show, and have shown. The runs of controls and measurements are no trials. Pure. */
export function testedEvidence(
  { wanted, shown, ofRuns = noEvidence }: Proofs,
  trials: readonly Trial[],
): CommandEvidence {
  const ofTrials = [...Map.groupBy(trials, ({ what }) => what).values()].flatMap((own) => {
    // A test is repeated until it is valid, and those attempts only find its pace. But no later run makes up for a complaint.
    const firstValid = own.findIndex(({ verdict }) => verdict === 'valid');
    return own.filter(
      ({ verdict, complaint }, place) => place >= firstValid || verdict === 'invalid' || complaint !== undefined,
    );
  });
  const others = { ...noEvidence, shown: Object.fromEntries(shown.map((words) => [partSubject(words), 1])) };
  const ofCrashed = trials.filter((trial) => isCleared(trial) && !trial.what.endsWith(withToday)).map(passedRunOf);
  return { wanted: [...wanted, ...ofCrashed], evidence: together([...ofTrials.map(evidenceOfTrial), others, ofRuns]) };
}

/** A failure may have ended its run before the test could show anything. */
function passedRunOf({ what }: Trial): WantedProof {
  const why = `no run of ${what} has passed, because of a bug that today's quorums have too; fix it, or certify again with another --seed`;
  return required(testWords(what), why, 'behindKnownBug');
}

function evidenceOfTrial(trial: Trial): Evidence {
  const { what, verdict, sentence, complaint } = trial;
  if (isCleared(trial) && complaint === undefined) return noEvidence;
  return evidenceOfVerdict(
    {
      verdict: verdict === 'failed' || isCleared(trial) ? 'unknown' : verdict,
      sentence: `${what}: ${complaint ?? sentence}`,
    },
    { isComplaint: complaint !== undefined, shown: [partSubject(testWords(what))] },
  );
}

/** The required proofs that are missing, each with its remedy; the most basic first. Pure. */
export function missingProofs({ missing }: Account): readonly WantedProof[] {
  return missing.filter(({ isRequired, why }) => isRequired && why !== notReached);
}

/** Why the evidence is not enough. A missing proof comes before the general rules, because it has a remedy. Null: it is enough. Pure. */
export function lackOf(tested: CommandEvidence): string | null {
  const decided = verdictOf({ ...tested, findings: [] });
  if (decided.verdict === 'valid') return null;
  return missingProofs(decided)[0]?.why ?? doubtText(decided, tested.evidence) ?? 'a run had a violation';
}

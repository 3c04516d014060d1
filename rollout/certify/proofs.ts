/** A certificate gets its verdict from `verdictOf`. Its tests state the proofs that they want, and their trials yield the evidence. */

import type { ReasonId } from '#foundation';
import {
  type CommandEvidence,
  type Evidence,
  evidenceOfVerdict,
  noEvidence,
  together,
  verdictOf,
  type WantedProof,
} from '#harness/judge';
import { doubtText } from '#harness/search';
import type { Control, Trial } from './certificate.ts';
import { isCleared } from './failures.ts';

/** `wanted` begins with the most basic proof. `shown`: the subjects that the tests have shown, apart from those of valid trials. */
export type Proofs = Readonly<{ wanted: readonly WantedProof[]; shown: readonly string[] }>;

/** `why`: what to say if it is missing, with the remedy. Null: the lack of a more basic proof explains that. */
export function required(subject: string, why: string | null, reasonId: ReasonId = 'notTested'): WantedProof {
  return { subject, isRequired: true, why: why ?? '', reasonId };
}

/** A trial of this test was valid. */
export function testSubject(what: string): string {
  return `test:${what}`;
}

/** The tests have convicted this control. */
export function controlSubject(what: string): string {
  return `control:${what}`;
}

/** The proofs of tests that only need a valid trial each, and a conviction of each control. Pure. */
export function plainProofs({
  trials,
  controls,
}: Readonly<{ trials: readonly Trial[]; controls: readonly Control[] }>): Proofs {
  const firsts = trials.filter((trial) => trial === trials.find(({ what }) => what === trial.what));
  return {
    wanted: [
      ...firsts.map(({ what, sentence }) => required(testSubject(what), `${what}: ${sentence}`)),
      ...controls.map(({ what, seeds }) =>
        required(
          controlSubject(what),
          `the tests did not detect ${what} in ${seeds} random clusters; a longer --time-limit tries more`,
        ),
      ),
      required('all tests', 'there was not enough time for all tests; give a longer --time-limit'),
    ],
    shown: [
      ...controls.flatMap(({ what, convicted }) => (convicted > 0 ? controlSubject(what) : [])),
      ...(trials.length > 0 && controls.length > 0 ? ['all tests'] : []),
    ],
  };
}

/** What the tests on the candidate had to show, and have shown. The runs of controls and measurements are no trials. Pure. */
export function testedEvidence({ wanted, shown }: Proofs, trials: readonly Trial[]): CommandEvidence {
  const ofTrials = [...Map.groupBy(trials, ({ what }) => what).values()].flatMap((own) => {
    // A test is repeated until it is valid, and those attempts only find its pace. But no later run makes up for a complaint.
    const firstValid = own.findIndex(({ verdict }) => verdict === 'valid');
    return own.filter(
      ({ verdict, complaint }, place) => place >= firstValid || verdict === 'invalid' || complaint !== undefined,
    );
  });
  const others = { ...noEvidence, shown: Object.fromEntries(shown.map((subject) => [subject, 1])) };
  const ofCrashed = trials.filter(isCleared).map(passedRunOf);
  return { wanted: [...wanted, ...ofCrashed], evidence: together([...ofTrials.map(evidenceOfTrial), others]) };
}

/** A crash may have ended its run before the test could show anything. */
function passedRunOf({ what }: Trial): WantedProof {
  const why = `no run of ${what} has passed, because of a crash that today's quorums have too; fix it, or certify again with another --seed`;
  return required(testSubject(what), why, 'behindKnownBug');
}

function evidenceOfTrial(trial: Trial): Evidence {
  const { what, verdict, sentence, complaint } = trial;
  if (isCleared(trial) && complaint === undefined) return noEvidence;
  return evidenceOfVerdict(
    {
      verdict: verdict === 'failed' || isCleared(trial) ? 'unknown' : verdict,
      sentence: `${what}: ${complaint ?? sentence}`,
    },
    { isComplaint: complaint !== undefined, shown: [testSubject(what)] },
  );
}

/** The required proofs that are missing, each with its remedy; the most basic first. Pure. */
export function missingProofs(tested: CommandEvidence): readonly string[] {
  return verdictOf({ ...tested, findings: [] }).missing.flatMap(({ isRequired, why }) =>
    isRequired && why !== '' ? why : [],
  );
}

/** Why the evidence is not enough. A missing proof comes before the general rules, because it has a remedy. Null: it is enough. Pure. */
export function lackOf(tested: CommandEvidence): string | null {
  const decided = verdictOf({ ...tested, findings: [] });
  if (decided.verdict === 'valid') return null;
  return missingProofs(tested)[0] ?? doubtText(decided, tested.evidence) ?? 'a run had a violation';
}

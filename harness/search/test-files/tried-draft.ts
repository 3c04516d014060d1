import { errorLine, OperatingError } from '#foundation';
import { Laboratory, type LaboratoryContext } from '../lab/laboratory.ts';
import { isSameViolation } from '../lab/related-violations.ts';
import type { SideFailures } from '../lab/side-failures.ts';
import { type FailingReach, recordedReach } from '../retest/reach/recorded-reach.ts';
import type { Rate } from '../triage/failure-rates.ts';
import type { Draft } from './drafts-of-run.ts';
import { ownRate, rateIfAsOften } from './file-rate.ts';
import { type FileRun, fileRun } from './file-run.ts';
import type { OpenTestFile } from './open-test-file.ts';
import { roundDraft } from './round-draft.ts';

/** `others` gets the failures of another kind that its runs meet. */
export type Trying = LaboratoryContext & Readonly<{ others: SideFailures }>;

const whyAside = 'It ran a draft of the regression test, and may be another bug.';

/**
 * The draft with the rate and the reach of its own runs, and with round numbers if those fail as often. Null: it does not fail. `trying` null:
 * no run can be made, so it has no rate.
 */
export async function triedDraft(
  found: Draft,
  open: (draft: Draft) => Promise<OpenTestFile>,
  trying: Trying | null,
): Promise<Draft | null> {
  if (trying === null) return untried(found);
  const { runner, others } = trying;
  const round = roundDraft(found);
  using lab = new Laboratory(trying);
  const [kind = ''] = found.failure ?? [];
  const recorded = { kind, check: '', place: kind };
  // The finding is known already, so a run that cannot be made counts as an interrupted one.
  const trialRun = async (draft: Draft, seed: number, endsEarly: boolean): Promise<FileRun | null> => {
    try {
      return await fileRun(await open(draft), lab, { seed, endsEarly, recordsReach: true });
    } catch (error) {
      if (!(error instanceof OperatingError)) throw error;
      runner.say(`the regression test could not be tried, so its rate is not known yet: ${errorLine(error)}`);
      return null;
    }
  };
  const failing = new Map<Draft, readonly FailingReach[]>();
  const rated = (draft: Draft, failed: Rate): Draft => {
    const reached = recordedReach(failing.get(draft) ?? []);
    return reached === null ? untried(draft) : { ...draft, failed, reached };
  };
  const fails = async (draft: Draft, seed: number, endsEarly = true): Promise<boolean | null> => {
    const run = await trialRun(draft, seed, endsEarly);
    if (run === null) return null;
    const { attempt } = run;
    lab.settle(attempt.directory, others.addOthers(attempt, [recorded], whyAside));
    const violation = attempt.violations?.find((one) => isSameViolation(recorded, one));
    const hasFailed = violation !== undefined;
    // Another violation may have ended it before the wanted one could come, as a crash does before a hang.
    if (!hasFailed && endsEarly && (attempt.violations ?? []).length > 0) return fails(draft, seed, false);
    if (hasFailed && run.failing !== null) failing.set(draft, [...(failing.get(draft) ?? []), run.failing(violation)]);
    (runner.log ?? runner.say)(
      `the regression test${draft === round ? ' with round numbers' : ''}, run ${seed}: it ${hasFailed ? 'fails' : 'does not fail'}`,
    );
    return hasFailed;
  };
  const asOften = round && (await rateIfAsOften(found.failed ?? { failed: 1, runs: 1 }, (seed) => fails(round, seed)));
  if (round !== null && asOften !== null) return rated(round, asOften);
  if (found.failed === undefined) return found;
  const failed = await ownRate(found.failed, (seed) => fails(found, seed));
  return failed && rated(found, failed);
}

/** A rate lets a change pass, so a file gets one only together with what its failing runs have reached. */
function untried(draft: Draft): Draft {
  return { ...draft, failed: undefined };
}

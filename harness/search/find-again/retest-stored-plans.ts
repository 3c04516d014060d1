/** Before the test file of a run, the new program gets the plans that have failed. They were selected for that, so a pass proves nothing. */
import { readHistory } from '#checker';
import { inOrder, type Reason } from '#foundation';
import type { Violation } from '#harness/judge';
import { type PlannedTest, type RunPlan, simulatorName } from '#harness/plan';
import { shortLine } from '../lab/answer-parts.ts';
import { readFoundPlan } from '../lab/found-plan.ts';
import { Laboratory } from '../lab/laboratory.ts';
import { laterSeed } from '../lab/later-seed.ts';
import { isSameViolation } from '../lab/related-violations.ts';
import type { RepeatableRun } from '../lab/repeatable-run.ts';
import { type ServedAttempt, servedAttempt, servedIn } from '../lab/served-attempt.ts';
import { attemptText, outcomeOf, type Tally, tallyOf } from '../lab/tally.ts';
import { planAsHit } from '../replay/replay-plan.ts';
import { lostService } from '../retest/reach/reach.ts';
import { retestFindings } from '../retest/retest-findings.ts';
import { harsherRuns, type NamedPlan, planBeforeShrinking } from '../retest/retest-plans.ts';
import { cutShort } from '../test-files/file-verdict.ts';
import { buildOf } from '../test-files/recorded-rate.ts';
import type { TestedFile, TestFileContext } from '../test-files/run-test-file.ts';
import { readExactLink } from './exact-run.ts';

export type StoredPlansContext = TestFileContext &
  Readonly<{ wanted: Violation; open: (plan: RunPlan) => Promise<PlannedTest> }>;

/** `failure` null: none has refuted the fix. `build`: the digest of the new program on real nodes; null: it has not run there. */
export type StoredPlansResult = Readonly<{
  failure: Pick<TestedFile, 'sentence' | 'violations' | 'findings' | 'directory'> | null;
  doubts: readonly Reason[];
  /** Null: the first plan has served about as much as the stored run. */
  servesLess: Reason | null;
  tally: Tally;
  build: string | null;
}>;

/** If the simulated run may have had another bug, the faults of the real one get this many seeds. */
const seedsInDoubt = 15;

/** The plans of `home`, which is `run` or stands for it. `tries`: those on real nodes. */
export async function storedPlans(
  { run, home }: Readonly<Record<'run' | 'home', RepeatableRun>>,
  tries: number,
  say: (line: string) => void,
): Promise<readonly NamedPlan[]> {
  if (!home.isSupervised) {
    const plan = await planAsHit(home, say);
    return Array.from({ length: tries }, () => ({ name: 'the stored plan', plan }));
  }
  const doubted = readExactLink(run.files)?.isDoubtful === true ? await run.placed(run.plan, simulatorName) : null;
  return [
    { name: 'the stored plan', plan: home.plan },
    ...harsherRuns(home.plan, readFoundPlan(home) ?? planBeforeShrinking(home.files)),
    ...(doubted === null
      ? []
      : Array.from({ length: seedsInDoubt }, (_, count) => ({
          name: 'a plan with all faults of the first run',
          plan: { ...doubted, seed: laterSeed(doubted, count), isEdited: true as const },
        }))),
  ];
}

/** Runs these plans of `home` on the new program, until one has a failure that `known` does not list. @throws UsageError; StoreFull */
export async function retestStoredPlans(
  home: RepeatableRun,
  plans: readonly NamedPlan[],
  context: StoredPlansContext,
): Promise<StoredPlansResult> {
  const { runner, store, wanted, open, known = [] } = context;
  const [first] = plans;
  using lab = new Laboratory(context);
  const jobs = plans.map(({ name, plan }, at) => async (unwanted: AbortSignal) => {
    const trial = await lab[home.isSupervised ? 'run' : 'runInTurn'](plan, open, { unwanted, mustStart: at === 0 });
    return { name, plan, trial, attempt: await servedAttempt(trial) };
  });
  const attempts: ServedAttempt[] = [];
  const served: ServedAttempt['served'][] = [];
  const doubts: Reason[] = [];
  let failure: StoredPlansResult['failure'] = null;
  runner.show?.({ doing: 'the stored plan on the new program' });
  for await (const { name, plan, trial, attempt } of inOrder(jobs.values(), home.isSupervised ? context.workers : 1)) {
    if (trial === null || attempt === null) {
      doubts.push(cutShort(lab.isTimeUp, `before ${name} had ended`));
      break;
    }
    (runner.log ?? runner.say)(shortLine(`${name}: ${attemptText(attempt, wanted)}`));
    attempts.push(attempt);
    if (plan === first?.plan) served.push(attempt.served);
    const isSame = outcomeOf(attempt, wanted) === 'same';
    const findings = await retestFindings(trial, { runner, store, open, known: isSame ? [] : known });
    if (isSame || findings.some(({ standing }) => standing === 'new')) {
      lab.settle(attempt.directory, true);
      const violations = (attempt.violations ?? []).map((one) => {
        const { kind, sentence, exitWords } = one;
        return { kind, sentence, exitWords, isRecorded: isSameViolation(wanted, one) };
      });
      const sentence = `${name} failed${isSame ? ' in the recorded way' : ', but not in the recorded way'}`;
      failure = { sentence, violations, findings, directory: attempt.directory };
      break;
    }
    const { complaint, complaintId = 'complaint' } = attempt.evidence;
    if (findings.some(({ standing }) => standing === 'undecided'))
      doubts.push({ id: 'undecidedFinding', sentence: `${name} had a failure that may be new: ${attempt.sentence}` });
    if (complaint !== null) doubts.push({ id: complaintId, sentence: `${name} may hide a bug: ${complaint}` });
  }
  const servesLess = lostService(servedIn((await readHistory(home.files.history)).ops), served);
  const build = first && !home.isSupervised ? await buildOf(await open(first.plan), attempts) : null;
  return { failure, doubts, servesLess, tally: tallyOf(attempts, wanted), build };
}

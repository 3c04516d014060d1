/** Gives the new findings of a hunt their test files. That of an explained one has the steps of the explanation, with round numbers if those fail as often. */
import { existsSync } from 'node:fs';
import { commandOn, errorLine, OperatingError } from '#foundation';
import { asksForVirtualTime, type TestedSystem } from '#harness/plan';
import type { Explained } from '#harness/report';
import { runFiles } from '#harness/stored';
import { type HuntedSystem, type ReportedFailure, standingOf } from '../hunt/report/hunt-report.ts';
import { Laboratory, type LaboratoryContext } from '../lab/laboratory.ts';
import { isSameViolation } from '../lab/related-violations.ts';
import { runOfSystem, storedFailure } from '../lab/repeatable-run.ts';
import { type SideFailure, SideFailures } from '../lab/side-failures.ts';
import { type FailingReach, recordedReach } from '../retest/reach/recorded-reach.ts';
import type { Rate } from '../triage/failure-rates.ts';
import { type Draft, explainedDrafts } from './drafts-of-run.ts';
import { ownRate, rateIfAsOften } from './file-rate.ts';
import { type FileRun, fileRun } from './file-run.ts';
import { firstTestFile, recordedKeys, whyNoFile } from './first-test-file.ts';
import { type OpenTestFile, openTestFile } from './open-test-file.ts';
import { roundDraft } from './round-draft.ts';
import { mayReplace, storeTestFile, testPathFor } from './stored-test-file.ts';
import { testFileText } from './test-file-text.ts';
import { writeSceneTest } from './write-scene-test.ts';

/** `others` gets the failures of another kind that its runs meet. */
type Trying = LaboratoryContext & Readonly<{ others: SideFailures }>;

type TestFields = Pick<ReportedFailure, 'test' | 'whyNoTest' | 'whyWholeTest'>;

const whyAside = 'It ran a draft of the regression test, and may be another bug.';

/**
 * The report, in which each new finding names its `test`, or says `whyNoTest`. An error loses only that file. `context` null: this machine
 * makes no run, so the numbers stay as they were found, and the file has no rate.
 */
export async function withTestFiles(
  report: HuntedSystem,
  system: TestedSystem,
  context: LaboratoryContext | null = null,
): Promise<HuntedSystem> {
  const seen = report.otherFailures ?? [];
  const others = new SideFailures(seen);
  const failures: ReportedFailure[] = [];
  for (const failure of report.failures) {
    const isNew = standingOf(failure) === 'new';
    const first = isNew ? await firstOf(failure, system) : {};
    // The program may have changed since a killed hunt, and a failure of real nodes needs a simulated run first.
    if (failure.killedHunt !== undefined || !asksForVirtualTime(failure)) {
      const whyWholeTest = 'this hunt has not looked for its steps. "shrink" does.';
      failures.push({
        ...failure,
        ...first,
        ...(first.test !== undefined && mayReplace(first.test) && { whyWholeTest }),
      });
      continue;
    }
    try {
      for (const explained of failure.explanations) writeSceneTest(explained, system);
      const better = isNew && (await testOf({ ...failure, ...first }, system, context && { ...context, others }));
      failures.push({ ...failure, ...bestOf(first, better || {}) });
    } catch (error) {
      failures.push({ ...failure, ...(isNew && bestOf(first, { whyNoTest: errorLine(error) })) });
    }
  }
  const isReported = ({ kind }: SideFailure): boolean =>
    failures.some(({ explanations }) => explanations.some((one) => one.kind === kind));
  const fresh = others.all.filter((other) => !seen.includes(other) && !isReported(other));
  return { ...report, failures, ...(fresh.length > 0 && { otherFailures: [...seen, ...fresh] }) };
}

/** What a finding says about its test file after an attempt at a better one. Pure. */
function bestOf(first: TestFields, better: TestFields): TestFields {
  if (better.test !== undefined || first.test === undefined)
    return { ...(better.test === undefined && first), ...better };
  const whyWholeTest = better.whyWholeTest ?? better.whyNoTest;
  return { test: first.test, ...(whyWholeTest !== undefined && { whyWholeTest }) };
}

async function firstOf({ directory, sentence }: ReportedFailure, system: TestedSystem): Promise<TestFields> {
  if (directory === null) return { whyNoTest: 'the files of its run are lost.' };
  try {
    return { test: await firstTestFile(runOfSystem(directory, system), system, sentence) };
  } catch (error) {
    return { whyNoTest: errorLine(error) };
  }
}

/**
 * Writes the test file of one explained failure into its run, in place of its first file `test` (default: that of its violation). Without `test` in the
 * result it has written none. @throws UsageError
 */
export async function testOf(
  {
    directory,
    explanations,
    sentence,
    test,
  }: Pick<ReportedFailure, 'directory' | 'explanations' | 'sentence' | 'test'>,
  system: TestedSystem,
  trying: Trying | null,
): Promise<TestFields> {
  if (directory === null) return { whyNoTest: 'the files of its run are lost.' };
  const explained = explanations.find(failsAgain);
  const source = explained?.directories.result ?? explained?.directories.failingTwin ?? directory;
  const run = runOfSystem(source, system);
  const whyNoTest = whyNoFile(run.plan, system);
  if (whyNoTest !== null) return { whyNoTest };
  const files = runFiles(directory);
  const path = test ?? testPathFor(files, (await storedFailure(files, explained?.kind))?.kind ?? '');
  if (existsSync(path) && !mayReplace(path)) return { test: path };
  const drafts = explained === undefined ? [] : await explainedDrafts(run, { path, system, explained });
  const exporting = `Try: ${commandOn('export', directory)} --test FILE`;
  if (explained === undefined || drafts.length === 0) {
    const why = explanations.length === 0 ? 'it has no explanation' : 'no steps are known that bring it back';
    return { whyWholeTest: `${why}. ${exporting}` };
  }
  const { seeds = [], failedSeeds = [] } = explained.enough ?? {};
  const common = {
    ...recordedKeys(run, system, { path, kind: explained.kind }),
    ...(seeds.length > 0 && { failed: { failed: failedSeeds.length, runs: seeds.length } }),
  };
  // A file that `retest` would refuse is not written.
  const open = (one: Draft): Promise<OpenTestFile> =>
    openTestFile(path, { load: async () => system, text: testFileText(one) });
  for (const found of drafts.map((draft): Draft => ({ ...draft, ...common }))) {
    const { plan } = (await open(found)).plan(0);
    const tried = trying === null ? untried(found) : await triedDraft(found, open, trying);
    if (tried === null) continue;
    storeTestFile(path, testFileText(tried, { sentence, explained, plan }), { isFinal: tried.failed !== undefined });
    return { test: path };
  }
  return { whyWholeTest: `its steps did not fail as a file. ${exporting}` };
}

/** A rate lets a change pass, so steps get one only together with what their failing runs have reached. A scene is written as it was played. */
function untried(draft: Draft): Draft {
  return draft.scene === undefined ? { ...draft, failed: undefined } : draft;
}

/** The draft with the rate and the reach of its own runs, and with round numbers if those fail as often. Null: it does not fail. */
async function triedDraft(
  found: Draft,
  open: (draft: Draft) => Promise<OpenTestFile>,
  trying: Trying,
): Promise<Draft | null> {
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
  // A scene is written as it was played, and a file without a rate claims none.
  if (found.failed === undefined || found.scene !== undefined) return found;
  const failed = await ownRate(found.failed, (seed) => fails(found, seed));
  return failed && rated(found, failed);
}

/** Steps that failed once, and then in none of their further runs, would pass with the bug. */
function failsAgain({ needsNoFault, enough }: Explained): boolean {
  return enough === null ? needsNoFault : enough.failedSeeds.length > 0 || enough.seeds.length === 0;
}

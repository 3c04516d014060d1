import { readHistory } from '#checker';
import {
  counted,
  errorLine,
  exitStatus,
  NoRoute,
  oneLine,
  oneScreen,
  type RunOutcome,
  strongestOutcome,
  UsageError,
  withShortNames,
} from '#foundation';
import { evidenceOfCommand, evidenceOfVerdict, type Finding, hinderedIn, together, verdictOf } from '#harness/judge';
import { knownBugs, knownFindings, recordFindings } from '#harness/nightly';
import type { PlannedTest } from '#harness/plan';
import type { RunResults } from '#harness/report';
import { shownCommand } from '#harness/report';
import {
  isCancelled,
  planTests,
  prepareTests,
  type ReportedRun,
  sendResult,
  sendsResults,
  type TestRequest,
  type TestRunner,
} from '#harness/run';
import { carrySighting, findingsOfRun, unsortedFindings, writeFirstTestFiles } from '#harness/search';
import type { RunFiles } from '#harness/stored';
import { repeatableRun } from '#systems';
import { cancelledRun } from './cancelled-run.ts';
import { chosenSystem, type SystemChoice, withoutChoice } from './chosen-system.ts';
import { introAnswer, introLines } from './intro.ts';
import { printResult, say } from './print.ts';
import { errorStatus } from './print-error.ts';
import { sendError, sendListed, withEntry } from './tell-parent.ts';
import { terminalRunner } from './terminal-runner.ts';

/** The options of `run` as parsed by commander. It also has those of the system. */
export type RunCommandOptions = Omit<TestRequest, 'preset'> &
  SystemChoice &
  Readonly<{ set?: readonly string[]; store: string; json?: boolean; intro?: boolean }>;

/** Runs a preset once or more, increasing the seed each time. Returns the exit status of the worst verdict. `typed`: the words of the command. */
export async function runCommand(
  preset: string | undefined,
  options: RunCommandOptions,
  typed: readonly string[],
): Promise<number> {
  const { store, json, intro, ...request } = withoutChoice(options);
  const system = await chosenSystem(options);
  // By itself, `run` reports any violation. Only a nightly run excuses the known ones.
  const hasSuite = knownFindings() !== null;
  const known = hasSuite || sendsResults() ? knownBugs(system).map(({ fingerprint }) => fingerprint) : [];
  await sendListed(system);
  const sortsFindings = hasSuite || known.length > 0;
  // A suite may have the `Reproduce:` command of a hunt. If that ended at a known violation, it would hide a new one.
  const toTheEnd = known.length > 0 && request.endAt === 'violation' && { endAt: 'time-limit' };
  const tests = await prepareTests(system, { ...request, ...toTheEnd, preset }, { store, say });
  const isIntro = intro === true && (options.system ?? options.antithesis) === undefined;
  const earlier: Finding[] = [];
  return runTests(tests, { store, json, ...(isIntro && { intro: typed }) }, async (test, run, runner) => {
    const { judgement, cause, files } = run;
    if (judgement.verdict === 'invalid') {
      if (sendsResults()) recordFindings([...earlier, ...unsortedFindings(run, known)]);
      // A night follows each violation as a bug of its own.
      const violations = cause.violations.slice(0, sendsResults() ? undefined : 1);
      await writeFirstTestFiles(
        violations.map(({ sentence }) => ({ directory: files.directory, sentence })),
        system,
      );
    }
    if (!sendsResults()) return;
    const { ops } = await readHistory(files.history);
    const shown = evidenceOfCommand({ judgement, violations: cause.violations, ops });
    await sendResult({ kind: 'evidence', ...shown });
    if (!sortsFindings || judgement.verdict !== 'invalid') return;
    const carry = carrySighting(repeatableRun);
    const found = await findingsOfRun(test, run, {
      runner,
      store,
      known,
      entries: knownBugs(system),
      carry,
      open: async (plan) => system.open(plan),
    });
    const hinders = hinderedIn(shown.evidence);
    const findings = found.map((one) => withEntry({ ...one, hinders }, system));
    earlier.push(...findings);
    recordFindings(earlier);
    await writeFirstTestFiles(findings, system);
    await sendResult({ kind: 'findings', findings });
  });
}

/** `intro`: the words of a command with `--intro`; absent: the run gets its usual answer. */
type Output = Readonly<{ json: boolean | undefined; intro?: readonly string[] }>;

type AfterRun = (test: PlannedTest, run: ReportedRun, runner: TestRunner) => unknown;

/** Executes runs one after the other. `afterRun` comes before each report. Returns the exit status of the worst verdict. */
export async function runTests(
  tests: readonly PlannedTest[],
  { store, ...output }: Output & Readonly<{ store: string }>,
  afterRun?: AfterRun,
): Promise<number> {
  using runner = terminalRunner(store);
  const outcomes: RunOutcome[] = [];
  const errors: unknown[] = [];
  try {
    for (const test of tests) {
      if (runner.stop.aborted) break;
      const ended = await runOnce(test, runner, output, afterRun);
      if (typeof ended !== 'string') errors.push(ended.error);
      outcomes.push(typeof ended === 'string' ? ended : 'failed');
    }
  } catch (error) {
    if (!outcomes.includes('invalid')) throw error;
    return endEarly(
      outcomes,
      `run ${outcomes.length + 1} of ${tests.length} could not be made: ${errorLine(error)}`,
      output,
    );
  }
  if (tests.length > 1 && isCancelled(runner.stop))
    return endEarly(outcomes, `the command was cancelled in run ${outcomes.length} of ${tests.length}.`, output);
  const outcome = strongestOutcome(outcomes);
  return outcome === 'failed' ? Math.max(...errors.map(errorStatus)) : exitStatus[outcome];
}

/** Prints the verdict of runs that have ended before the last one was complete, and returns its exit status. */
function endEarly(outcomes: readonly RunOutcome[], doubt: string, { json }: Output): number {
  const judged = outcomes.filter((outcome) => outcome !== 'failed');
  const evidence = together(judged.map((outcome) => evidenceOfVerdict({ verdict: outcome, sentence: doubt })));
  const { verdict } = verdictOf({ wanted: [], evidence, findings: [], doubts: [doubt] });
  const line = `${verdict.toUpperCase()}: ${counted(evidence.runs.failed, 'run')} failed, and ${doubt}`;
  if (json === true) say(line);
  else printResult({}, { verdict }, () => oneScreen([[{ items: [line] }]]));
  return exitStatus[verdict];
}

/** The runs of a command line. Starts nothing but a look, or the survey of a set-up. @throws UsageError */
export async function planRuns(
  preset: string | undefined,
  options: RunCommandOptions,
): Promise<readonly PlannedTest[]> {
  const { store: _store, json: _json, intro: _intro, ...request } = withoutChoice(options);
  return planTests(await chosenSystem(options), { ...request, preset });
}

/** Executes one run and prints its report. If the harness fails, prints the error, so that the next run can start. */
async function runOnce(
  test: PlannedTest,
  runner: TestRunner,
  { json = false, intro }: Output,
  afterRun?: AfterRun,
): Promise<RunOutcome | Readonly<{ error: unknown }>> {
  const { plan, profile } = test;
  const title = `${plan.scenario}: ${profile.title}, on ${plan.environment}, seed ${plan.seed}`;
  for (const line of intro === undefined ? [title] : introLines(plan)) say(line);
  try {
    const run = await runner.run(test);
    const { judgement, files } = run;
    const isCutShort = judgement.verdict === 'valid' && judgement.facts.isInterrupted && isCancelled(runner.stop);
    const { results, answer } = isCutShort ? cancelledRun(run) : run;
    try {
      await afterRun?.(test, run, runner);
    } catch (error) {
      if (judgement.verdict !== 'invalid') throw error;
      say(errorLine(error));
    }
    printResult({ json }, results, () =>
      oneScreen(intro === undefined || isCutShort ? answer() : introAnswer(run, intro)),
    );
    await sendResult({ kind: 'run', results });
    if (json) for (const line of briefLines(results, files)) say(line);
    return results.verdict;
  } catch (error) {
    if (error instanceof UsageError || error instanceof NoRoute) throw error;
    say(errorLine(error));
    await sendError(error, errorLine(error));
    return { error };
  }
}

/** A short summary for the log, used when the results go elsewhere. */
function briefLines(results: RunResults, { report }: RunFiles): readonly string[] {
  const { verdict, sentence } = results;
  return [
    oneLine(withShortNames(`${verdict.toUpperCase()}: ${sentence}`)),
    `Page: ${report.html}`,
    `Reproduce: ${shownCommand(results)}`,
  ];
}

import { moveEarlyToSimulate } from '#harness/environments';
import { knownFindings } from '#harness/failure';
import { exitStatus } from '#harness/judge';
import type { ReportedRun } from '#harness/runner';
import { findingsOfRun } from '#harness/search';
import { sendResult, sendVersion } from '#harness/subcommand';
import { runTestFile, type TestedFile, testedFilesSummary, testedFileText } from '#harness/test-files';
import { openTestFiles, type SystemChange } from '#systems';
import { printResult } from '../print.ts';
import { terminalRunner } from '../terminal-runner.ts';

/** `runs` null: as many as each file needs. `timeLimitMs`: for each file. */
export type RetestFilesRequest = Readonly<{ seed: number; runs: number | null; timeLimitMs: number; workers: number }>;

/** `retest` for test files. It reads all of them before the first run. Returns the exit status of the worst verdict. */
export async function retestFiles(
  paths: readonly string[],
  options: SystemChange & Readonly<{ store: string; json?: boolean }>,
  request: RetestFilesRequest,
): Promise<number> {
  const { store } = options;
  const opened = await openTestFiles(paths, options);
  await moveEarlyToSimulate();
  using runner = terminalRunner(store, { stopping: 'stopping: unfinished tests end unknown', isQuiet: true });
  const known = knownFindings();
  const files: TestedFile[] = [];
  for (const file of opened) {
    const { system } = file;
    const onFailure = async (run: ReportedRun): Promise<void> => {
      await sendResult({ kind: 'run', results: run.results });
      if (known === null) return;
      const test = system.open(run.judgement.plan);
      const findings = await findingsOfRun(test, run, {
        runner,
        store,
        known,
        open: async (plan) => system.open(plan),
      });
      await sendResult({ kind: 'findings', findings });
    };
    await sendVersion(system.open(file.plan(request.seed).plan).profile);
    const deadline = AbortSignal.timeout(Math.ceil(request.timeLimitMs));
    const tested = await runTestFile(file, { ...request, runner, store, deadline, onFailure });
    const { verdict, sentence } = tested;
    if (verdict !== 'invalid') await sendResult({ kind: 'empty-hunt', verdict, sentence: `${file.path}: ${sentence}` });
    files.push(tested);
  }
  const { verdict, sentence } = testedFilesSummary(files);
  const total = files.length === 1 ? '' : `${verdict.toUpperCase()}: ${sentence}.\n\n`;
  printResult(options, { version: 1, verdict, sentence, files }, () => total + files.map(testedFileText).join(''));
  return exitStatus[verdict];
}

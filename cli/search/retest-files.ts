import { errorLine, exitStatus, OperatingError, oneLine } from '#foundation';
import { moveEarlyToSimulate } from '#harness/cluster';
import { knownBugs, knownFindings, recordFindings } from '#harness/nightly';
import { sendResult } from '#harness/run';
import {
  measureReach,
  type OpenTestFile,
  runTestFile,
  type TestedFile,
  testedFilesSummary,
  testedFilesText,
} from '#harness/search';
import { openTestFiles, type SystemChange } from '#systems';
import { lookPlace } from '../look-place.ts';
import { printResult } from '../print.ts';
import { sendListed, sendVersion, withEntry } from '../tell-parent.ts';
import { terminalRunner } from '../terminal-runner.ts';

/** `runs` null: as many as each file needs. `timeLimitMs`: for each file. */
export type RetestFilesRequest = Readonly<{ seed: number; runs: number | null; timeLimitMs: number; workers: number }>;

/** The share of its time that a file without `reached` may spend on its own system. */
const measuringShare = 1 / 3;

/** `retest` for test files. It reads all of them before the first run. Returns the exit status of the worst verdict. */
export async function retestFiles(
  paths: readonly string[],
  options: SystemChange & Readonly<{ store: string; json?: boolean }>,
  request: RetestFilesRequest,
): Promise<number> {
  const { store } = options;
  const opened = await openTestFiles(paths, options, lookPlace(options));
  await moveEarlyToSimulate();
  using runner = terminalRunner(store, { stopping: 'stopping: unfinished tests end unknown', isQuiet: true });
  const isOtherBuild = (options.system ?? options.set ?? options.image) !== undefined;
  const files: TestedFile[] = [];
  const retestFile = async (file: OpenTestFile): Promise<TestedFile> => {
    const { system, failed, path } = file;
    await sendVersion(system.open(file.plan(request.seed).plan).profile);
    await sendListed(system);
    const within = (share: number) => ({
      ...request,
      runner,
      store,
      deadline: AbortSignal.timeout(Math.ceil(share * request.timeLimitMs)),
    });
    const context = within(1);
    const own = isOtherBuild && failed !== null && file.reached === null ? await asWritten(path, store) : null;
    const reached = own === null ? file.reached : await measureReach(own, within(measuringShare));
    const tested = await runTestFile(
      { ...file, reached },
      {
        ...context,
        known: knownBugs(system),
        namesTriggers: knownFindings() !== null,
        onFindings: (found) => recordFindings(found.map((finding) => withEntry(finding, system))),
        onFailure: ({ results }) => sendResult({ kind: 'run', results }),
        onEnd: (shown) => sendResult({ kind: 'evidence', ...shown }),
      },
    );
    const { verdict, sentence, findings } = tested;
    await sendResult({ kind: 'findings', findings: findings.map((finding) => withEntry(finding, system)) });
    if (verdict !== 'invalid') await sendResult({ kind: 'empty-hunt', verdict, sentence: `${path}: ${sentence}` });
    const isMeasured = verdict === 'unknown' && own !== null && reached !== null;
    const note =
      'The file lacks "reached", so its own system was measured. --json has that key, which you can add and edit.';
    if (opened.length > 1) runner.say(oneLine(`file ${files.length + 1} of ${opened.length} is ${verdict}: ${path}`));
    return isMeasured ? { ...tested, notes: [...tested.notes, note], reached } : tested;
  };
  for (const file of opened) {
    try {
      files.push(await retestFile(file));
    } catch (error) {
      if (!files.some((earlier) => earlier.verdict === 'invalid')) throw error;
      files.push(untested(file.path, errorLine(error).replace(/\.$/, '')));
    }
  }
  const { verdict, sentence } = testedFilesSummary(files);
  printResult(options, { version: 1, verdict, sentence, files }, () => testedFilesText(files));
  return exitStatus[verdict];
}

function untested(file: string, sentence: string): TestedFile {
  const nothing = { limits: [], steps: [], violations: [], findings: [], notes: [] };
  return { file, verdict: 'unknown', sentence, reasonId: 'error', runs: 0, step: null, directory: null, ...nothing };
}

/** The file with its own system. Null: that is gone. */
async function asWritten(path: string, store: string): Promise<OpenTestFile | null> {
  try {
    return (await openTestFiles([path], {}, lookPlace({ store })))[0] ?? null;
  } catch (error) {
    if (error instanceof OperatingError) return null;
    throw error;
  }
}

import { errorLine, exitStatus, OperatingError, oneLine } from '#foundation';
import { moveEarlyToSimulate } from '#harness/cluster';
import type { Finding } from '#harness/judge';
import { knownBugs, knownFindings, recordFindings, todaysClients } from '#harness/nightly';
import { sendResult } from '#harness/run';
import {
  lacksRate,
  measureFile,
  measuringShare,
  noRate,
  type OpenTestFile,
  runTestFile,
  type TestedFile,
  testedFilesSummary,
  testedFilesText,
  untestedFile,
  withOwnRate,
  writeFirstTestFiles,
} from '#harness/search';
import { openTestFiles, type SystemChange } from '#systems';
import { lookPlace } from '../look-place.ts';
import { printResult } from '../print.ts';
import { sendListed, sendVersion, withEntry } from '../tell-parent.ts';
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
  const opened = await openTestFiles(paths, { ...options, clientsOf: todaysClients() }, lookPlace(options));
  await moveIfSimulated(opened);
  using runner = terminalRunner(store, { stopping: 'stopping: unfinished tests end unknown', isQuiet: true });
  const isOtherBuild = (options.system ?? options.set ?? options.image) !== undefined;
  const files: TestedFile[] = [];
  const retestFile = async (file: OpenTestFile): Promise<TestedFile> => {
    const { system, path } = file;
    await sendVersion(system.open(file.plan(request.seed).plan).profile);
    await sendListed(system);
    const within = (share: number) => ({
      ...request,
      runner,
      store,
      deadline: AbortSignal.timeout(Math.ceil(share * request.timeLimitMs)),
    });
    const context = within(1);
    const wantsRate = request.runs === null && lacksRate(file);
    const isIncomplete = wantsRate || (file.failed !== null && file.reached === null);
    const own = isOtherBuild && isIncomplete ? await asWritten(path, options) : null;
    const measured = own && (await measureFile(withOwnRate(own), within(measuringShare)));
    const failed = file.failed ?? measured?.keys?.failed ?? null;
    const reached = file.reached ?? measured?.keys?.reached ?? null;
    const ended = await runTestFile(
      { ...file, failed, reached },
      {
        ...context,
        doubts: wantsRate && failed === null ? [noRate] : [],
        known: knownBugs(system),
        namesTriggers: knownFindings() !== null,
        onFindings: (found) => recordFindings(found.map((finding) => withEntry(finding, system))),
        onRead: todaysClients() === undefined ? undefined : (read) => sendResult({ kind: 'read', paths: read }),
        onFailure: ({ results }) => sendResult({ kind: 'run', results }),
        onEnd: (shown) => sendResult({ kind: 'evidence', ...shown }),
      },
    );
    const { otherFailures = [] } = measured ?? {};
    const tested = { ...ended, ...(otherFailures.length > 0 && { otherFailures }) };
    const { verdict, sentence, findings, violations } = tested;
    const isRecorded = (finding: Finding): boolean =>
      violations.some((one) => one.isRecorded && one.sentence === finding.sentence);
    await writeFirstTestFiles(
      findings.filter((finding) => finding.standing !== 'known' && !isRecorded(finding)),
      system,
    );
    await sendResult({ kind: 'findings', findings: findings.map((finding) => withEntry(finding, system)) });
    if (verdict !== 'invalid') await sendResult({ kind: 'empty-hunt', verdict, sentence: `${path}: ${sentence}` });
    const isMeasured = verdict === 'unknown' && file.reached === null && reached !== null;
    const note =
      'The file lacks "reached", so its own system was measured. --json has that key, which you can add and edit.';
    if (opened.length > 1) runner.say(oneLine(`file ${files.length + 1} of ${opened.length} is ${verdict}: ${path}`));
    return isMeasured ? { ...tested, notes: [...tested.notes, note], reached } : tested;
  };
  for (const file of opened) {
    try {
      files.push(await retestFile(withOwnRate(file)));
    } catch (error) {
      if (!files.some((earlier) => earlier.verdict === 'invalid')) throw error;
      files.push({ ...untestedFile(file.path), sentence: errorLine(error).replace(/\.$/, ''), reasonId: 'error' });
    }
  }
  return printTested(files, options);
}

/** Prints the answer of `retest`, and returns its exit status. */
export function printTested(files: readonly TestedFile[], options: Readonly<{ json?: boolean }>): number {
  const { verdict, sentence } = testedFilesSummary(files);
  const otherFailures = files.flatMap((one) => one.otherFailures ?? []);
  const result = { version: 1, verdict, sentence, files, ...(otherFailures.length > 0 && { otherFailures }) };
  printResult(options, result, () => testedFilesText(files));
  return exitStatus[verdict];
}

/** Files on real nodes need no simulator. @throws CannotSimulate */
export async function moveIfSimulated(files: readonly OpenTestFile[]): Promise<void> {
  if (files.some(({ isSimulated }) => isSimulated)) await moveEarlyToSimulate();
}

/** The file with its own system. Null: that is gone. */
async function asWritten(
  path: string,
  { store, environment }: SystemChange & Readonly<{ store: string }>,
): Promise<OpenTestFile | null> {
  try {
    return (await openTestFiles([path], { environment }, lookPlace({ store })))[0] ?? null;
  } catch (error) {
    if (error instanceof OperatingError) return null;
    throw error;
  }
}

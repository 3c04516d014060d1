import { closeSync, mkdirSync, openSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { aborted } from 'node:util';
import { execa } from 'execa';
import { type Case, caseFile } from './cases.ts';
import { endProcessGroup } from './testing/end-process-group.ts';
import { projectDirectory } from './testing/shell.ts';

/** The tests of a case, by their results. */
export type Counts = Readonly<{ passed: number; failed: number; skipped: number }>;

/** A case that was stopped counts as one failure. */
export type CaseResult = Counts & Readonly<{ isFinished: boolean }>;

/** `directory` is for the files of its tests, and stays only if one fails or is stopped. `log` null: its output goes to that of this process. */
export type CasePlace = Readonly<{ directory: string; log: string | null }>;

const cleanTimeoutMs = 30_000;

/** Runs the tests of a case in a Vitest of their own, so that no failure reaches another case. `signal` stops the case. */
export async function runCase(one: Case, { directory, log }: CasePlace, signal: AbortSignal): Promise<CaseResult> {
  const [running, countsFile] = [join(directory, 'running'), join(directory, 'counts.json')];
  mkdirSync(running, { recursive: true });
  const descriptor = log === null ? null : openSync(log, 'w');
  // Execa takes any descriptor, but its types know only those up to 9.
  const output = (descriptor ?? 'inherit') as 3 | 'inherit';
  const vitest = execa('vitest', ['run', '--config', 'vitest.acceptance.config.ts', caseFile(one)], {
    cwd: projectDirectory,
    preferLocal: true,
    stdio: ['ignore', output, output],
    reject: false,
    // In a process group of its own, it can be stopped together with the programs of its tests.
    detached: true,
    env: { ACCEPTANCE_DIRECTORY: directory, BALLOTPROOF_TEST_COUNTS: countsFile },
  });
  const ended = await Promise.race([vitest, aborted(signal, vitest).then(() => null)]);
  const counts = ended === null ? { passed: 0, failed: 1, skipped: 0 } : readCounts(countsFile, ended.exitCode);
  if (ended === null && vitest.pid !== undefined) await endProcessGroup(vitest.pid);
  if (descriptor !== null) closeSync(descriptor);
  // An interrupt kills the workers of Vitest before they can stop their programs. The folder has one file for each.
  await Promise.all(readdirSync(running).map((pid) => endProcessGroup(Number(pid))));
  if (ended === null) await removeLeftovers(directory);

  if (ended !== null && counts.failed === 0) rmSync(directory, { recursive: true, force: true });
  return { ...counts, isFinished: ended !== null };
}

/** Removes the nodes, networks and disks of runs that had no time to do so. */
async function removeLeftovers(cwd: string): Promise<void> {
  const options = { cwd, reject: false, timeout: cleanTimeoutMs, killSignal: 'SIGKILL' } as const;
  const cleaned = await execa(process.execPath, [join(projectDirectory, 'bin/ballotproof.mjs'), 'clean'], options);
  if (cleaned.failed) console.log(cleaned.message);
}

/** A Vitest that dies writes no counts, which is treated as a failure. */
function readCounts(countsFile: string, exitCode: number | undefined): Counts {
  try {
    const counts = JSON.parse(readFileSync(countsFile, 'utf8')) as Counts;
    return exitCode !== 0 && counts.failed === 0 ? { ...counts, failed: 1 } : counts;
  } catch {
    return { passed: 0, failed: 1, skipped: 0 };
  }
}

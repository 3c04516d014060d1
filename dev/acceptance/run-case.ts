import { closeSync, mkdirSync, openSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { type Case, caseFile } from './cases.ts';
import { endProcessGroup } from './testing/end-process-group.ts';
import { projectDirectory } from './testing/shell.ts';

/** The tests of a case, by their results. */
export type Counts = Readonly<{ passed: number; failed: number; skipped: number }>;

/** `directory` is for the files of its tests, and stays only if one fails. `log` null: its output goes to that of this process. */
export type CasePlace = Readonly<{ directory: string; log: string | null }>;

/** Runs the tests of a case in a Vitest of their own, so that no failure reaches another case. */
export async function runCase(one: Case, { directory, log }: CasePlace, signal: AbortSignal): Promise<Counts> {
  const [running, countsFile] = [join(directory, 'running'), join(directory, 'counts.json')];
  mkdirSync(running, { recursive: true });
  const descriptor = log === null ? null : openSync(log, 'w');
  // Execa takes any descriptor, but its types know only those up to 9.
  const output = (descriptor ?? 'inherit') as 3 | 'inherit';
  const { exitCode } = await execa('vitest', ['run', '--config', 'vitest.acceptance.config.ts', caseFile(one)], {
    cwd: projectDirectory,
    preferLocal: true,
    stdio: ['ignore', output, output],
    reject: false,
    cancelSignal: signal,
    env: { ACCEPTANCE_DIRECTORY: directory, BALLOTPROOF_TEST_COUNTS: countsFile },
  });
  if (descriptor !== null) closeSync(descriptor);
  // An interrupt kills the workers of Vitest before they can stop their programs. The folder has one file for each.
  await Promise.all(readdirSync(running).map((pid) => endProcessGroup(Number(pid))));

  const counts = readCounts(countsFile, exitCode);
  if (counts.failed === 0) rmSync(directory, { recursive: true, force: true });
  return counts;
}

/** An interrupted Vitest writes no counts, which is treated as a failure. */
function readCounts(countsFile: string, exitCode: number | undefined): Counts {
  try {
    const counts = JSON.parse(readFileSync(countsFile, 'utf8')) as Counts;
    return exitCode !== 0 && counts.failed === 0 ? { ...counts, failed: 1 } : counts;
  } catch {
    return { passed: 0, failed: 1, skipped: 0 };
  }
}

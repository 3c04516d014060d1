import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeJson } from '#foundation';
import { testFolder } from '#foundation/testing';
import { storedPlan } from '#harness/plan';
import { type RunFiles, runFiles } from '#harness/stored';
import { densePlan } from '../explain/testing/model-laboratory.ts';
import type { RepeatableRun } from '../lab/repeatable-run.ts';
import { exactRuns, readExactLink, writeExactLink } from './exact-run.ts';

function failedRun(directory: string): RunFiles {
  const files = runFiles(directory);
  mkdirSync(directory, { recursive: true });
  writeJson(files.plan, storedPlan(densePlan()));
  writeFileSync(files.history, '');
  writeJson(join(directory, 'results.json'), {
    version: 1,
    verdict: 'invalid',
    sentence: 'lost',
    findings: [],
  });
  return files;
}

function linked(): Readonly<{ folder: string; real: RunFiles; exact: RunFiles }> {
  const folder = testFolder('exact-');
  const [real, exact] = [failedRun(join(folder, 'store/real')), failedRun(join(folder, 'store/exact'))];
  writeExactLink(real, { directory: exact.directory, tie: 'A kill.', isDoubtful: true });
  return { folder, real, exact };
}

test('a link moves with its store', () => {
  const { folder } = linked();
  renameSync(join(folder, 'store'), join(folder, 'moved'));
  expect(readExactLink(runFiles(join(folder, 'moved/real')))).toEqual({
    directory: join(folder, 'moved/exact'),
    tie: 'A kill.',
    isDoubtful: true,
  });
});

test.each(['{', 'null', '{"version":1}', '{"version":2,"directory":"../exact"}'])('%s is no link', (text) => {
  const { real } = linked();
  writeFileSync(real.exact, text);
  expect(readExactLink(real)).toBeNull();
});

test.each(['plan', 'history', 'directory'] as const)('a run that has lost its %s is not used', (name) => {
  const { real, exact } = linked();
  rmSync(exact[name], { recursive: true });
  expect(readExactLink(real)).toBeNull();
});

test('a link that cannot be written is no error', () => {
  const { real, exact } = linked();
  mkdirSync(exact.exact);
  writeExactLink(exact, { directory: real.directory, tie: '' });
  expect(readExactLink(exact)).toBeNull();
});

test('links are followed to each simulated run once, also in a circle', () => {
  const { folder, real, exact } = linked();
  const later = failedRun(join(folder, 'later'));
  writeExactLink(exact, { directory: later.directory, tie: '' });
  writeExactLink(later, { directory: exact.directory, tie: '' });
  const runAt = (directory: string): RepeatableRun =>
    ({ files: runFiles(directory), isSupervised: directory !== real.directory, defined: { runAt } }) as RepeatableRun;
  expect(exactRuns(runAt(real.directory)).map(({ files }) => files.directory)).toEqual([
    exact.directory,
    later.directory,
  ]);
});

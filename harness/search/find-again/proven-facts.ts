/** What experiments have stored about a finding. A night copies it to its journal, because the files of a run do not outlive a CI job. */
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { orElse, textIn } from '#foundation';
import { fingerprintOf, systemOfPlan } from '#harness/judge';
import { asksForVirtualTime } from '#harness/plan';
import { readExplained } from '#harness/report';
import { type RunFiles, readPlan, runFiles } from '#harness/stored';
import { hasUnfinishedExplanation } from '../explain/kept-experiments.ts';
import { neededRuns } from '../test-files/file-verdict.ts';
import { portablePath } from '../test-files/first-test-file.ts';
import { systemOfFile } from '../test-files/open-test-file.ts';
import { readTestFile, testFilesIn, withoutSeal } from '../test-files/stored-test-file.ts';
import type { TestFile } from '../test-files/test-file.ts';
import type { Rate } from '../triage/failure-rates.ts';
import { exactNeeds, triggerOf } from '../triage/known-findings.ts';
import { exactFinding } from './exact-findings.ts';
import { filesOfViolation } from './later-violation.ts';

/**
 * A test file that works in any folder, with its recorded rate, which is 0 of 0 if it has not been run. `symptom`: the fingerprint of its
 * failure, without a trigger.
 */
export type ProvenTest = Rate & Readonly<{ text: string; symptom: string; isDoubtful?: boolean }>;

/** `sorts`: those of the trigger. `fails`: for its entry of `known`. `isExamined`: its experiments have ended. Each part is absent if it was not shown for this very finding. It never throws. */
export function provenFacts(
  run: RunFiles,
  { symptom, sentence }: Readonly<Record<'symptom' | 'sentence', string>>,
): Readonly<{ sorts?: readonly string[]; fails?: string; test?: ProvenTest; isExamined?: true }> {
  const files = [filesOfViolation(run, sentence)].find(({ directory }) => existsSync(directory)) ?? run;
  const exact = exactFinding(files, sentence);
  const own = exact === undefined ? files : runFiles(exact.directory);
  const system = orElse(() => systemOfPlan(readPlan(own)), null);
  const symptomOf = (kind: string): string => fingerprintOf({ kind }, system);
  // A run may have several violations. The exact run of one from real nodes is tied to it already.
  const explained = readExplained(own);
  const isOwn = explained !== null && (exact !== undefined || symptomOf(explained.kind) === symptom);
  const needs = isOwn ? exactNeeds(explained) : undefined;
  const isInDoubt = exact?.isDoubtful === true;
  const testAt = (path: string, isTied: boolean): readonly ProvenTest[] => {
    const file = readTestFile(path);
    const { failure = [], failed = { failed: 0, runs: 0 }, environment = 'sim' } = file ?? {};
    const kind = failure.find((one) => symptomOf(one) === symptom) ?? (isTied ? failure[0] : undefined);
    const text = file && orElse(() => portableText(path, file), null);
    if (kind === undefined || text === null) return [];
    const isDoubtful = isInDoubt && asksForVirtualTime({ environment });
    return [{ ...failed, text, symptom: symptomOf(kind), ...(isDoubtful && { isDoubtful }) }];
  };
  const tests = [
    ...[...new Set([...testFilesIn(run), ...testFilesIn(files)])].flatMap((path) => testAt(path, false)),
    ...(exact === undefined ? [] : testAt(own.test, true)),
  ];
  const [surest] = tests
    .filter(({ failed }) => failed > 0)
    .toSorted((one, other) => neededRuns(one) - neededRuns(other));
  const test = surest ?? tests[0];
  return {
    ...(needs !== undefined && !isInDoubt && { sorts: triggerOf({}, needs) }),
    ...(isOwn && !isInDoubt && explained.fails !== undefined && { fails: explained.fails }),
    ...(test && { test }),
    ...(isOwn && !hasUnfinishedExplanation(own) && { isExamined: true }),
  };
}

function portableText(path: string, { system }: TestFile): string {
  const source = systemOfFile(path, system);
  const line = `system: ${JSON.stringify(existsSync(source) ? portablePath(source, dirname(path)) : source)}`;
  return withoutSeal(textIn(path)).replace(/^system: .*$/m, () => line);
}

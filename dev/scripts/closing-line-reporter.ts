import { writeFileSync } from 'node:fs';
import type { TestTagDefinition } from 'vitest/config';
import type { Reporter, TestCase, TestModule } from 'vitest/node';
import { recordTime } from './test-times.ts';

/** The result of a test run. `failed` includes files that could not be loaded and errors outside of tests. */
export type TestCounts = Readonly<{ passed: number; failed: number; skipped: number }>;

/** The only tests that may be skipped if `BALLOTPROOF_SKIPS` is `fail`, as in CI. Each pattern matches `FILE > NAME`. */
const allowedSkips: readonly RegExp[] = [
  // The histories of other projects are not part of this repository.
  /^checker\/(corpora|transactions\/elle-cases)\.test\.ts/,
  // No package brings io_uring to a kernel that forbids it.
  /traced-calls\.process\.test\.ts > .*io_uring/,
];

const slowFilesMax = 10;
const explainedFailuresMax = 20;

/**
 * Records the time of each file, and prints the evidence of failed tests, the slowest files and what skipped tests need. Closes a run with
 * the line `N passed, N failed` (`, N skipped` if any), after everything else. When `BALLOTPROOF_TEST_COUNTS` names a file, the counts go there as
 * JSON instead, for a caller that prints more.
 */
export default class ClosingLineReporter implements Reporter {
  onTestModuleEnd(module: TestModule): void {
    const { root, testNamePattern } = module.project.vitest.config;
    // `PAGES` selects a part of the acceptance case `manual`.
    const isWhole = testNamePattern === undefined && process.env['PAGES'] === undefined;
    if (!isWhole || module.state() !== 'passed') return;
    const { collectDuration, duration } = module.diagnostic();
    recordTime(root, module.relativeModuleId, (collectDuration + duration) / 1000);
  }

  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly unknown[]): void {
    printEvidence(modules);
    if (modules.length > 1) printSlowest(modules);
    printRemedies(modules);
    const counts = testCounts(modules, unhandledErrors.length);
    if (counts.failed > 0) process.exitCode = 1;
    const countsFile = process.env['BALLOTPROOF_TEST_COUNTS'];
    if (countsFile !== undefined) writeFileSync(countsFile, JSON.stringify(counts));
    else process.once('exit', () => console.log(closingLine(counts)));
  }
}

/** For example `12 passed, 1 failed`. */
function closingLine({ passed, failed, skipped }: TestCounts): string {
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}

function printEvidence(modules: readonly TestModule[]): void {
  const failed = modules.flatMap((module) => [module, ...module.children.allTests('failed')]);
  for (const one of failed.filter((each) => each.meta().evidence).slice(0, explainedFailuresMax)) {
    const name = one.type === 'test' ? `${one.module.relativeModuleId} > ${one.fullName}` : one.relativeModuleId;
    console.log(`Evidence of ${name}:\n${one.meta().evidence}\n`);
  }
}

function printSlowest(modules: readonly TestModule[]): void {
  const slowest = modules.toSorted((one, other) => other.diagnostic().duration - one.diagnostic().duration);
  console.log('The slowest files:');
  for (const module of slowest.slice(0, slowFilesMax)) {
    console.log(`${(module.diagnostic().duration / 1000).toFixed(1).padStart(7)} s  ${module.relativeModuleId}`);
  }
}

function printRemedies(modules: readonly TestModule[]): void {
  const missing = modules.flatMap((module) => [...module.children.allTests()]).flatMap(missingNeeds);
  if (missing.length > 0) console.log('Tests were skipped, because this machine lacks what they need:');
  for (const [name, tags] of Map.groupBy(missing, (tag) => tag.name)) {
    console.log(`  ${name} (${tags.length} ${tags.length === 1 ? 'test' : 'tests'}): ${tags[0]?.description}`);
  }
}

/** A test that learns of a need while it runs names the need in the note of its skip. */
function missingNeeds(test: TestCase): readonly TestTagDefinition[] {
  const result = test.result();
  if (result.state !== 'skipped') return [];
  return test.project.config.tags.filter(({ name, skip }) => skip && [...test.tags, result.note].includes(name));
}

function testCounts(modules: readonly TestModule[], unhandledErrors: number): TestCounts {
  const counts = { passed: 0, failed: unhandledErrors, skipped: 0 };
  for (const module of modules) {
    // A file that fails to load, or a hook that fails, has errors but no failed test. A failed run must not end with "0 failed".
    for (const part of [module, ...module.children.allSuites()]) counts.failed += part.errors().length;
    for (const test of module.children.allTests()) counts[outcomeOf(test)] += 1;
  }
  return counts;
}

/** Prints each skip that counts as a failure. */
function outcomeOf(test: TestCase): keyof TestCounts {
  const { state } = test.result();
  if (state === 'passed' || state === 'failed') return state;
  const name = `${test.module.relativeModuleId} > ${test.fullName}`;
  if (process.env['BALLOTPROOF_SKIPS'] !== 'fail' || allowedSkips.some((allowed) => allowed.test(name)))
    return 'skipped';
  console.log(` FAIL  ${name}: skipped. With BALLOTPROOF_SKIPS=fail, every test has to run.`);
  return 'failed';
}

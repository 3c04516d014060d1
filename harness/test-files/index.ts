/**
 * Test files: the steps of a finding as a short YAML file, which outlives the seed, the store and the build. docs/test-files.md explains them.
 *
 * Entry point: `exportTest` writes and measures one, `withTestFiles` writes those of a hunt, and `openTestFile` and `runTestFile` run one.
 *
 * Invariant: a file passes only if each of its steps was seen to take effect, and its runs have reached what the failing ones did.
 */

export { exportedTestText, exportTest } from './export-test.ts';
export { measureReach } from './measure-reach.ts';
export { type OpenTestFile, openTestFile } from './open-test-file.ts';
export { runTestFile, type TestedFile } from './run-test-file.ts';
export { testFileSchema } from './test-file.ts';
export { testedFilesSummary, testedFilesText } from './tested-files-text.ts';
export { withTestFiles } from './with-test-files.ts';
export { writeSceneTest } from './write-scene-test.ts';

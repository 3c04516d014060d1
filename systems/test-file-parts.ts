// A separate module, so that only commands with test files load these parts of the face.
export { openTestFile, runTestFile } from '#harness/search';

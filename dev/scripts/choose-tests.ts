import { dirname } from 'node:path';
import type { TestTimes } from './test-times.ts';

/** `leftOut`: the tests near the change that take too long. Both lists begin with the nearest. */
export type TestChoice = Readonly<{ chosen: readonly string[]; leftOut: readonly string[] }>;

/** The recorded times come from a busy machine, and leave out what it costs to load a file. */
const seconds = { budget: 25, toLoad: 0.1, cheap: 0.2, unknown: 1 };

/** The tests that read the manual are not beside its pages. */
const testsOfPages = /\/(documented-|docs?-|citations)[^/]*$|-docs\.test\.ts$/;

/**
 * Fills the time of `npm run quick`: first with the tests that are named after a changed file, then with the others in its folder, and then
 * with cheap unit tests, the nearest first.
 */
export function chooseTests(changed: readonly string[], tests: readonly string[], times: TestTimes): TestChoice {
  const ranked = tests
    .filter((file) => !file.includes('.lint.'))
    .map((file) => ({
      file,
      time: times[file] ?? seconds.unknown,
      distance: Math.min(Number.MAX_VALUE, ...changed.map((source) => distanceOf(file, source))),
    }))
    .toSorted(
      (one, other) => one.distance - other.distance || one.time - other.time || (one.file < other.file ? -1 : 1),
    );
  const [chosen, leftOut]: [string[], string[]] = [[], []];
  let left = seconds.budget;
  for (const { file, time, distance } of ranked) {
    const isNear = distance <= 1;
    const isCheap = time <= seconds.cheap && !/\.(sim|process)\./.test(file);
    if ((isNear || isCheap) && time + seconds.toLoad <= left && !/\.(long|acceptance)\./.test(file)) {
      chosen.push(file);
      left -= time + seconds.toLoad;
    } else if (isNear) leftOut.push(file);
  }
  return { chosen, leftOut };
}

/** 0 for a test of this file, 1 for a test in its folder, and more for each folder that one has to go up. */
function distanceOf(test: string, source: string): number {
  if (test.startsWith(source.replace(/\.[^/]*$/, '.'))) return 0;
  let folder = dirname(source.replace(/\/(testing|testdata)\/.*/, '/file'));
  if (dirname(test) === folder || (source.endsWith('.md') && testsOfPages.test(test))) return 1;
  let distance = 2;
  for (; dirname(folder) !== folder && !test.startsWith(`${folder}/`); folder = dirname(folder)) distance += 1;
  return distance;
}

import { expect, test } from 'vitest';
import type { NodeActivity } from '#interfaces';
import { mayStillLoop, restartLoops } from './restart-loops.ts';
import { runCourse } from './role-facts.ts';
import { timedHistory } from './testing/timed-history.ts';

/** The lives that begin in this time, with a pause of a second. The run looks at second 100. */
function failing(from: number, to: number, lifeMs = 100): NodeActivity['failures'] {
  const length = Math.floor(((to - from) * 1000) / (lifeMs + 1000));
  return Array.from({ length }, (_, at) => ({ lifeMs, agoMs: (100 - from) * 1000 - at * (lifeMs + 1000) - lifeMs }));
}

/** The fault lasts from second 5 to second 10. */
function loops(own: Partial<NodeActivity>, isWhole = true): boolean {
  const node = { node: 'n1', ageMs: null, firstStartAgoMs: 100_000, hasFinished: false, failures: [], ...own };
  const course = runCourse(timedHistory([{ at: 1, f: 'order' }], [[5, 10]]));
  return restartLoops(course, { atMs: 100_000, isWhole, nodes: [node] }).length > 0;
}

test.each<[string, Partial<NodeActivity>, boolean]>([
  ['fails at each start', { failures: failing(10, 100) }, true],
  ['finished its jobs only before the fault', { failures: failing(10, 100, 6000), hasFinished: true }, true],
  ['recovers after a minute', { failures: failing(10, 70), ageMs: 29_000 }, false],
  ['finishes some jobs', { failures: failing(10, 100).map((life, at) => ({ ...life, isMended: at < 70 })) }, false],
  ['failed before the fault too', { failures: failing(2, 100), hasFinished: true }, false],
  ['may always exit with an error after its job', { failures: failing(10, 100, 6000) }, false],
  ['ran for an unknown time before the fault', { failures: failing(10, 100), firstStartAgoMs: null }, false],
  ['came back, and began to fail later', { failures: failing(40, 100) }, false],
])('a worker that %s', (_, own, isLoop) => {
  expect(loops(own)).toBe(isLoop);
});

test('a run that could not wait accuses no worker', () => {
  expect(loops({ failures: failing(10, 100) }, false)).toBe(false);
});

test.each<[Partial<NodeActivity>, boolean]>([
  [{ failures: [{ agoMs: 1000, lifeMs: 100 }] }, true],
  [{ ageMs: 1000 }, true],
  [{ ageMs: 6000 }, false],
  [{ hasFinished: true }, false],
])('soon after its fault, the run waits for a worker with %j: %s', (own, waits) => {
  const node = { node: 'n1', ageMs: null, firstStartAgoMs: 16_000, hasFinished: false, failures: [], ...own };
  expect(mayStillLoop(node, runCourse(timedHistory([], [[5, 10]])), 16_000)).toBe(waits);
});

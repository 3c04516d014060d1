import { expect, test } from 'vitest';
import { checkHistory } from '../check-history.ts';
import type { Op, OpType } from '../history/op.ts';

type Step = readonly [process: number, type: OpType, f: string, request: unknown, response?: unknown];

const publish = (value: number, revision: number): Step => [9, 'ok', 'publish', value, revision];
const watch = (after: number, response: unknown, process = 0): Step => [process, 'ok', 'watch', { after }, response];
const silent = (after: number): Step => [0, 'ok', 'watch', { after, until: 4 }, []];
const a = [2, 10];
const b = [4, 20];
const both = [publish(10, 2), publish(20, 4)];

/** The operations follow each other, 10 s apart. */
function verdictOf(steps: readonly Step[]) {
  const ops = steps
    .flatMap(([process, type, f, request, response = request]) => [
      { process, type: 'invoke' as const, f, value: request },
      { process, type, f, value: response },
    ])
    .map((op, index): Op => ({ ...op, index, timeNs: index * 5e9, node: 'n1' }));
  return checkHistory(ops, { explain: true });
}

test.each<[string, readonly Step[]]>([
  ['revisions that are not consecutive', [...both, watch(0, [a]), watch(2, []), watch(2, [b])]],
  ['a watch that is repeated after a lost answer', [...both, [0, 'fail', 'watch', { after: 0 }], watch(0, [a, b])]],
  ['a subscriber that starts again from an older revision', [...both, watch(0, [a, b]), watch(2, [b])]],
  ['a notice of progress that covers no change', [...both, watch(0, [a]), watch(2, { progress: 3 }), watch(3, [b])]],
  ['a notice of progress from a node that lags', [...both, watch(0, [a, b]), watch(4, { progress: 1 })]],
  ['a compacted change', [...both, watch(0, { compacted: 3 }), watch(3, [b])]],
  [
    'compactions at the end of a stream that has resumed after others',
    [
      ...both,
      watch(0, { compacted: 3 }),
      watch(3, [b]),
      ...[5, 6, 7].flatMap((next) => [publish(next, next), watch(next - 1, { compacted: next })]),
    ],
  ],
  ['an unknown write that took effect', [[8, 'info', 'publish', 10], publish(20, 4), watch(0, [a, b])]],
  ['an unknown write that did not', [[8, 'info', 'publish', 10], publish(20, 4), watch(0, [b])]],
  ['an unknown write that took effect late', [[8, 'info', 'publish', 20], publish(10, 2), watch(0, [a, b])]],
  ['a subscriber that crashed', [...both, watch(0, [a, b]), [1, 'info', 'watch', { after: 0 }]]],
  ['a long silence that ends', [...both, watch(0, [a]), silent(2), silent(2), silent(2), watch(2, [b])]],
])('valid: %s', (_name, steps) => {
  expect(verdictOf(steps)).toMatchObject({ kind: 'valid', model: 'watch' });
});

test.each<[string, readonly Step[]]>([
  ['Duplicate event on n1: subscriber 0 received revision 2 again.', [...both, watch(0, [a]), watch(2, [a, b])]],
  ['Watch went back in time on n1: subscriber 0 received revision 2 after revision 4.', [...both, watch(0, [a, b, a])]],
  [
    'Missed event on n1: subscriber 0 went from revision 0 to 4, although the publish of 10 was acknowledged as revision 2 on n1.',
    [...both, watch(0, [b])],
  ],
  [
    'Missed event on n1: subscriber 0 went from revision 0 to 4, although subscriber 1 received 10 as revision 2 on n1.',
    [[8, 'info', 'publish', 10], publish(20, 4), watch(0, [b]), watch(0, [a, b], 1)],
  ],
  [
    'Progress ahead of events on n1: subscriber 0 was at revision 2 and was told that it had all changes up to 4, although the publish of 20 was acknowledged as revision 4.',
    [...both, watch(0, [a]), watch(2, { progress: 4 })],
  ],
  [
    'Two changes with one revision on n1: the publish of 20 was acknowledged as revision 2, but the publish of 10 was acknowledged as revision 2 on n1.',
    [publish(10, 2), publish(20, 2), watch(0, [a])],
  ],
  [
    'One change with two revisions on n1: subscriber 0 received 10 as revision 3, but the publish of 10 was acknowledged as revision 2 on n1.',
    [...both, watch(0, [a, [3, 10], b])],
  ],
  [
    'Event of a failed write on n1: subscriber 0 received 10 as revision 2, although its publish failed.',
    [[8, 'fail', 'publish', 10], watch(0, [a])],
  ],
  [
    'Changes out of order on n1: 10 got revision 2, although the publish of 20 was acknowledged as revision 4 before its publish began.',
    [publish(20, 4), publish(10, 2), watch(0, [a, b])],
  ],
  [
    'Event from nowhere on n1: subscriber 0 received 20 as revision 4, although no client ever tried to publish it.',
    [publish(10, 2), watch(0, [a, b])],
  ],
  [
    'Event from nowhere on n1: subscriber 0 received 10 as revision 2, although no client had yet tried to publish it.',
    [watch(0, [a]), publish(10, 2)],
  ],
  [
    'Compaction of the future on n1: subscriber 0 was told that the changes up to revision 5 were gone, although a publish that began later got revision 4.',
    [publish(10, 2), watch(0, [a]), watch(2, { compacted: 5 }), publish(20, 4)],
  ],
  [
    'Event never delivered on n1: subscriber 0 stayed at revision 2 for over 20 s at the end, without an error, although the publish of 20 was acknowledged as revision 4.',
    [...both, watch(0, [a]), silent(2), silent(2), silent(2)],
  ],
])('invalid: %s', (anomaly, steps) => {
  expect(verdictOf(steps)).toMatchObject({ kind: 'invalid', anomaly });
});

test.each<[string, readonly Step[]]>([
  ['had only reached revision 2 of 4', [...both, watch(0, [a]), silent(2), silent(2)]],
  ['had only reached revision 2 of 4', [...both, watch(0, [a]), watch(2, []), watch(2, []), watch(2, [])]],
  ['had only reached revision 2', [...both, watch(0, [a]), silent(2), [0, 'fail', 'watch', { after: 2 }], silent(2)]],
  ['had only reached revision 2', [...both, watch(0, [a]), [0, 'info', 'watch', { after: 2 }]]],
  ['those between were not checked', [...both, watch(0, []), watch(2, [b])]],
  ['No subscriber received a change, because they were compacted', [...both, watch(0, { compacted: 4 })]],
  ['at least two clients', both],
  ['Subscriber 1 on n1 received 0 of 2 changes', [...both, watch(0, [a, b]), watch(0, { compacted: 4 }, 1)]],
  ['Subscriber 1 on n1 received no change', [...both, watch(0, [a, b]), watch(4, [], 1)]],
  ['no client saw a revision above 4', [...both, watch(0, [a]), watch(2, { compacted: 90 })]],
  [
    'received only 1 of 6 changes',
    [...[1, 2, 3, 4, 5, 6].map((next) => publish(next, next)), watch(0, { compacted: 5 }), watch(5, [[6, 6]])],
  ],
  [
    'received 3 of 6 changes, and none after revision 5',
    [
      ...both,
      publish(30, 5),
      watch(0, [a, b, [5, 30]]),
      ...[6, 7, 8].flatMap((next) => [publish(next, next), watch(next - 1, { compacted: next })]),
    ],
  ],
  ['expected {"after":REVISION}', [...both, watch(0, [10, 20])]],
  ['it must return its revision', [[9, 'ok', 'publish', 10, null], watch(0, [a])]],
  ['values must be unique', [publish(10, 2), publish(10, 4), watch(0, [a])]],
])('unknown: %s', (reason, steps) => {
  expect(verdictOf(steps)).toMatchObject({
    kind: 'unknown',
    reasons: expect.arrayContaining([expect.stringContaining(reason)]),
  });
});

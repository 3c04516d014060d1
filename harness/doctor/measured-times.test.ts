import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { isolate, promisedTimes } from '#nemesis';
import { bundledWorkload } from '#workloads';
import { measuredTimes } from './measured-times.ts';
import { proposedTime } from './proposed-time.ts';

type Line = Omit<Op, 'index'>;

const register = bundledWorkload('register') ?? expect.unreachable();
const clients = ['n1', 'n2', 'n3'];
const fault = { kind: 'partition', variant: 'isolate', grudge: isolate(clients, ['n1']) };
const event = (seconds: number, value: object): Line => ({
  process: 'nemesis',
  type: 'info',
  f: 'partition',
  timeNs: seconds * 1e9,
  value: { window: 0, fault, ...value },
});
const call = (node: string, f: string, [from, to]: readonly [number, number], end: Partial<Op> = {}): Line[] => {
  const op = { process: clients.indexOf(node), node, f, value: 1 };
  return [
    { ...op, type: 'invoke', timeNs: from * 1e9 },
    { ...op, type: 'ok', timeNs: to * 1e9, ...end },
  ];
};

/** The leader n1 is cut off from 10 s to 20 s, which is proved at 11 s. */
function measure(...calls: readonly Line[][]) {
  const lines = [
    ...clients.flatMap((node) => call(node, 'write', [1, 2])),
    event(10, { phase: 'inject', target: 'leader', leader: 'n1' }),
    event(11, { phase: 'probe', when: 'injected', effective: true, evidence: '' }),
    event(20, { phase: 'healing' }),
    event(21, { phase: 'heal' }),
    ...calls.flat(),
    ...call('n2', 'read', [49, 50]),
  ];
  const history = lines.toSorted((a, b) => a.timeNs - b.timeNs).map((line, index) => ({ ...line, index }));
  return measuredTimes(history, { kind: 'partition', clients, partOf: () => register });
}

test('the failover ends with the first write that another node has taken during the cut', () => {
  expect(measure(call('n2', 'write', [16, 17]))?.failover?.ms).toBe(7000);
});

test('the longest gap counts, from the time at which a write waits', () => {
  const early = call('n2', 'write', [11, 11.5]);
  const refused = call('n3', 'write', [13, 14], { type: 'fail' });
  expect(measure(early, refused, call('n2', 'write', [18, 19]))?.failover?.ms).toBe(6000);
  expect(measure(early, call('n2', 'write', [18, 19]))?.failover?.ms).toBe(1500);
});

test('one more write is no failover if the next ones fail', () => {
  const time = measure(call('n2', 'write', [11, 11.5]), call('n3', 'write', [13, 14], { type: 'fail' }))?.failover;
  const { failover } = promisedTimes({ startSeconds: 60, failoverSeconds: 5 });
  expect(proposedTime(failover, time ?? expect.unreachable(), 'the cut')[1]).toEqual({
    kind: 'problem',
    text: expect.stringContaining('the others stopped taking writes 1.5 s after the cut, and took none for 9 s'),
  });
});

test.each([
  ['a read', call('n2', 'read', [12, 13])],
  ['a failed write', call('n2', 'write', [12, 13], { type: 'fail' })],
  ['a write at the node that is cut off', call('n1', 'write', [12, 13])],
  ['a write that this node has answered', call('n2', 'write', [12, 13], { answeredBy: 'n1' })],
  ['a write that began before the cut was proved', call('n2', 'write', [10.5, 13])],
  ['a write that ended after the heal', call('n2', 'write', [19, 22])],
])('%s shows no failover', (_name, lines) => {
  expect(measure(lines)?.failover).toEqual({ ms: null, watchedMs: 10_000 });
});

test.each([
  ['serves', {}, 15_000],
  ['is a follower', { type: 'fail', errorKind: 'not-leader' }, 15_000],
  ['does not answer', { type: 'fail', errorKind: 'timeout' }, null],
  ['has only errors', { type: 'fail' }, null],
] as const)('the recovery waits for the last node, which %s', (_name, end, ms) => {
  const others = [call('n2', 'write', [22, 23]), call('n3', 'read', [22, 23])];
  expect(measure(...others, call('n1', 'read', [34, 35], end))?.recovery.ms).toBe(ms);
});

test('reads alone are no recovery', () => {
  expect(measure(...clients.map((node) => call(node, 'read', [22, 23])))?.recovery.ms).toBeNull();
});

test.each([
  { ms: 200, stated: undefined, proposed: 15, kind: 'ok' },
  { ms: 45_400, stated: undefined, proposed: 140, kind: 'ok' },
  { ms: 45_400, stated: 60, proposed: null, kind: 'ok' },
  { ms: 45_400, stated: 45, proposed: 140, kind: 'problem' },
  { ms: null, stated: undefined, proposed: null, kind: 'unseen' },
  { ms: null, stated: 45, proposed: null, kind: 'problem' },
])('$ms ms with the stated time $stated give $kind, and the proposal $proposed', ({ ms, stated, proposed, kind }) => {
  const { failover } = promisedTimes({ startSeconds: 60, failoverSeconds: stated });
  expect(proposedTime(failover, { ms, watchedMs: 90_000 }, 'the cut')).toMatchObject([{ proposed }, { kind }]);
});

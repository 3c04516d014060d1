import { expect, test } from 'vitest';
import type { Op, Operation } from '#checker';
import type { Fault } from '#interfaces';
import { promisedTimes } from '#nemesis';
import { cardinalityFamily } from '#quorums';
import { windowWaits } from './window-waits.ts';

function killed(window: number, node: string, fromS: number, untilS: number): readonly Op[] {
  const fault: Fault = { kind: 'kill', nodes: [node] };
  const line = (seconds: number, value: object): Op => ({
    index: 0,
    process: 'nemesis',
    type: 'info',
    f: 'kill',
    value: { window, fault, ...value },
    timeNs: seconds * 1e9,
  });
  return [
    line(fromS, { phase: 'inject', target: null }),
    line(fromS, { phase: 'probe', when: 'injected', effective: true, evidence: '' }),
    line(untilS, { phase: 'healing' }),
    line(untilS, { phase: 'heal' }),
  ];
}

const writesAt = (seconds: readonly number[], nodes = ['n1', 'n2']): readonly Operation[] =>
  seconds.flatMap((at) => nodes.map((node) => ({ node, invokeNs: at * 1e9, completeNs: at * 1e9 }) as Operation));

/** n3 is down from second 100 to 160. Returns the seconds of each gap, and whether a write has ended it. */
function gaps(
  served: readonly number[],
  failed: readonly Operation[],
  earlier: readonly Op[] = [],
  failoverSeconds: number | null = 5,
) {
  return windowWaits({
    ops: [...earlier, ...killed(1, 'n3', 100, 160)],
    nodes: ['n1', 'n2', 'n3'],
    quorums: cardinalityFamily({ nodes: 3, phase1: 2, classic: 2, fast: null }),
    times: promisedTimes({ startSeconds: 60, failoverSeconds: failoverSeconds ?? undefined, recoverySeconds: 30 }),
    plan: { opTimeoutMs: 1000 },
    served: writesAt(served),
    failed,
  }).map(({ forMs, hasEnded = false }) => [forMs / 1000, hasEnded]);
}

test('an early write does not excuse the rest of a window', () => {
  expect(gaps([101], writesAt([103, 120]))).toEqual([[59, false]]);
});

test('a gap counts only if each node has refused a write after the promised time', () => {
  expect(gaps([130], writesAt([101, 104]))).toEqual([]);
  expect(gaps([130], writesAt([110], ['n1']))).toEqual([]);
  expect(gaps([130], writesAt([110]))).toEqual([[30, true]]);
});

test('a node of the quorum first gets its time to recover from an earlier fault', () => {
  const failed = writesAt([110, 120]);
  expect(gaps([124], failed, killed(0, 'n2', 80, 90))).toEqual([]);
  expect(gaps([124], failed, killed(0, 'n3', 80, 90))).toEqual([[24, true]]);
  expect(gaps([], writesAt([130]), killed(0, 'n2', 80, 90))).toEqual([[40, false]]);
});

test('without a stated time, the usual one applies', () => {
  expect([gaps([129], writesAt([125]), [], null), gaps([145], writesAt([135]), [], null)]).toEqual([[], [[45, true]]]);
});

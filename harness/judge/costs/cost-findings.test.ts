import { expect, test } from 'vitest';
import type { CostKind, CostLimit, CostSeries, WindowFault } from '#interfaces';
import { equalNodes, scheduleOf } from '#nemesis';
import type { FaultWindow } from '../fault-windows.ts';
import { costFindings } from './cost-findings.ts';
import { costViolationKind } from './fault-costs.ts';

const kill = { kind: 'kill', nodes: ['n3'] } as const;
const pause = { kind: 'pause', nodes: ['n3'] } as const;
/** The faults begin at second 2, 10, 18 and so on, and last four seconds. */
const isInFault = (second: number): boolean => second >= 2 && (second - 2) % 8 < 4;
const faultsUntil = (second: number): number => Math.floor((second + 6) / 8);

function series(kind: CostKind, link: string, valueAt: (second: number) => number | null): CostSeries {
  const [node = '', peer] = link.split('>');
  return { kind, node, ...(peer && { peer }), values: Array.from({ length: 36 }, (_, second) => valueAt(second)) };
}

function judged(
  all: readonly CostSeries[] | null,
  costLimit?: CostLimit,
  fault: typeof kill | typeof pause = pause,
  count = 4,
): readonly string[] {
  const windows = Array.from({ length: count }, (_, at) => windowOf(fault, at));
  const steps = windows.map(() => ({
    atMs: 0,
    healAfterMs: 4000,
    plan: { on: 'nodes', target: 'n3', fault } as const,
  }));
  const plan = { ...equalNodes(['n1', 'n2', 'n3']), schedule: scheduleOf(steps), ...(costLimit && { costLimit }) };
  const { found } = costFindings(all && { version: 1, stepMs: 1000, series: all }, plan, windows);
  return found.map(({ verdict, sentence }) => `${verdict}: ${sentence}`);
}

function windowOf(fault: WindowFault, at: number): FaultWindow {
  const [startNs, endNs] = [(2 + 8 * at) * 1e9, (6 + 8 * at) * 1e9];
  const times = { injectedNs: startNs, startNs, endNs, healedNs: endNs };
  return {
    number: at + 1,
    kind: fault.kind,
    fault,
    text: '',
    outcome: 'effective',
    evidence: '',
    clocks: [],
    ...times,
  };
}

test('the busiest link passes a limit, and the sum of all links does not', () => {
  const limit = { cost: 'dials', most: 15, baseline: 5 } as const;
  const dials = (link: string, count: number) => series('dials', link, (second) => (isInFault(second) ? count : 0));
  expect(judged([dials('n2>n3', 5), dials('n1>n3', 640)], limit, kill)).toEqual([
    'invalid: While n3 is down, n1 dials it 640 times a second. The baseline dials 5 times.',
  ]);
  expect(judged([dials('n2>n3', 15), dials('n1>n3', 15)], limit, kill)).toEqual([]);
});

test('a backoff passes no limit for a count that lasts', () => {
  const limit = { cost: 'dials', most: 7, seconds: 3 } as const;
  expect(judged([series('dials', 'n1>n3', (second) => (second % 8 === 2 ? 12 : 1))], limit)).toEqual([]);
  expect(judged([series('dials', 'n1>n3', (second) => (isInFault(second) ? 12 : 0))], limit)).toEqual([
    'invalid: During the pause, n1 dials n3 12 times a second, for 3 s or more. The limit is 7.',
  ]);
});

test('the writes of a start are no cost of a fault', () => {
  const writes = (node: string) => series('bytesWritten', node, (second) => (second % 8 === 6 ? 64e6 : 100));
  const memory = series('memory', 'n3', (second) => (isInFault(second) ? null : 1e6));
  const limit = { cost: 'bytesWritten', most: 1e6, baseline: 2000 } as const;
  expect(judged([memory, writes('n3')], limit, kill)).toEqual([]);
  expect(judged([memory, writes('n1')], limit, kill)).toEqual([
    'invalid: After the kill, n1 writes 64 MB a second. The baseline writes 2 KB.',
  ]);
});

test('growth passes a limit if it comes with each fault, on whichever node', () => {
  const limit = { cost: 'openFiles', most: 0, baseline: 0 } as const;
  const files = (node: string, after: readonly number[]) =>
    series('openFiles', node, (second) => after[faultsUntil(second)] ?? null);
  const inTurns = [files('n1', [9, 11, 11, 14, 14]), files('n2', [9, 9, 11, 11, 13])];
  expect(judged(inTurns, limit)).toEqual([
    'invalid: With each pause, the nodes keep 2 more files open, most of all n1. The baseline keeps none.',
  ]);
  expect(judged(inTurns, limit, pause, 2), 'two faults').toEqual([]);
  expect(judged([files('n1', [9, 12, 15, 16, 16])], limit), 'a pool that fills up').toEqual([]);
  expect(
    judged([files('n1', [9, 14, 9, 14, 9]), files('n2', [14, 9, 14, 9, 14])], limit),
    'a leader that changes',
  ).toEqual([]);
  expect(judged([files('n3', [9, 11, 13, 15, 17])], limit, kill), 'a node that starts again').toEqual([]);
});

test('without a limit, growth with the faults is a note, and growth with the writes is none', () => {
  expect(judged([series('memory', 'n1', (second) => 5e6 + 2e6 * faultsUntil(second))])).toEqual([
    'valid: With each pause, the nodes keep 2 MB more memory, most of all n1. That may be a leak.',
  ]);
  const pools = [1, 2, 3].map((at) => series('openFiles', `n${at}`, (second) => (faultsUntil(second) < at ? 9 : 15)));
  expect(judged(pools, undefined, pause, 3), 'the pools of new leaders').toEqual([]);
  expect(judged([series('memory', 'n1', (second) => 5e6 + 2e6 * second)])).toEqual([]);
  expect(
    judged([series('memory', 'n1', (second) => 2e7 - 16e6 / 2 ** faultsUntil(second))]),
    'a heap that warms up',
  ).toEqual([]);
  expect(judged([series('memory', 'n1', (second) => 5e6 + 2e4 * faultsUntil(second))])).toEqual([]);
});

test('a limit that the run has not measured leaves it unknown', () => {
  expect(judged(null, { cost: 'dials', most: 15 })).toEqual([expect.stringMatching(/^unknown: the plan limits dials/)]);
  expect(judged(null)).toEqual([]);
});

test('a cost that was accepted and merged has another fingerprint when it rises again', () => {
  const kinds = [4, 5, 10, 24].map((baseline) => costViolationKind({ cost: 'dials', baseline }));
  expect(kinds.map((kind) => kind === kinds[0])).toEqual([true, true, false, false]);
});

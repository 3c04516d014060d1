import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { equalNodes, type FaultStep, scheduleOf } from '#nemesis';
import { checkSchedule } from './check-schedule.ts';

const step: FaultStep = {
  atMs: 0,
  healAfterMs: 500,
  aim: 'leader',
  plan: { on: 'nodes', target: null, fault: { kind: 'kill', nodes: ['n1'] } },
};
const plan = {
  schedule: scheduleOf([step, step], { when: 'any' }),
  nemesis: 'kill',
  faultKinds: ['kill'],
  ...equalNodes(['n1', 'n2', 'n3']),
} as const;

/** The contradictions in a dense run with one kill, which was aimed at n2. */
function contradictions(window: number, killed: string): readonly string[] {
  const value = { phase: 'inject', window, anchor: 'n2', target: null, fault: { kind: 'kill', nodes: [killed] } };
  const op: Op = { index: 0, timeNs: 0, process: 'nemesis', type: 'info', f: 'kill', value };
  return checkSchedule([op], plan, { isWhole: true });
}

test('a dense run may end before its schedule, and hits the anchor in place of the first node', () => {
  expect(contradictions(0, 'n2')).toEqual([]);
});

test('a dense fault on another node, or a skipped one, contradicts the plan', () => {
  expect(contradictions(0, 'n1')).toEqual(['window 1 has a different fault than planned']);
  expect(contradictions(1, 'n2')).toEqual(['window 1 was planned, but the history has no fault for it']);
});

test.each([
  [true, 500, []],
  [true, 100, ['the fault of window 1 lasted 100 ms instead of 500 ms']],
  [false, 500, []],
])('a window whose first probe says %s, and that is healed after %i ms', (effective, healMs, expected) => {
  const fault = { kind: 'kill', nodes: ['n1'] };
  const lines = [
    [0, { phase: 'inject', target: null }],
    [0, { phase: 'probe', when: 'injected', effective }],
    [healMs, { phase: 'probe', when: 'before-heal', effective: true }],
    [healMs, { phase: 'healing' }],
  ] as const;
  const ops = lines.map(([ms, event], index): Op => {
    const value = { ...event, window: 0, fault };
    return { index, timeNs: ms * 1e6, process: 'nemesis', type: 'info', f: 'kill', value };
  });
  const schedule = scheduleOf([{ atMs: 0, healAfterMs: 500, plan: step.plan }]);
  expect(checkSchedule(ops, { ...plan, schedule }, { isWhole: true })).toEqual(expected);
});

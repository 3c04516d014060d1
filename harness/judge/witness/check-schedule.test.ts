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

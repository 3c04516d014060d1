import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { scheduleOf } from '#nemesis';
import { missedAnswers } from './missed-answers.ts';

const nodes = ['api1', 'db'];
const roles = [
  { name: 'api', nodes: ['api1'], servesClients: true },
  { name: 'db', nodes: ['db'], servesClients: false },
];
const exchange = { caller: 'api1', callee: 'db', words: 'INSERT into orders' };
const value = {
  phase: 'inject',
  window: 0,
  fault: { kind: 'kill', nodes: ['api1'] },
  cue: { on: 'answer', node: 'api1', waitedMs: 1, exchange },
};
const ops: readonly Op[] = [{ index: 0, process: 'nemesis', type: 'info', f: 'kill', value, timeNs: 0 }];

test.each([
  ['any,answer,answer=api>db:insert', []],
  ['answer=api>db, answer=api>db:update', ['answer=api>db:update']],
  ['answer=db>api', ['answer=db>api']],
])('--when %s misses %j', (when, missed) => {
  expect(missedAnswers({ schedule: scheduleOf([], { when }), nodes, roles }, ops)).toEqual(missed);
});

test('a fault on another node of the role that has asked does not count', () => {
  const both = ['api1', 'api2'];
  const plan = {
    schedule: scheduleOf([], { when: 'answer=api>db' }),
    nodes: [...both, 'db'],
    roles: roles.with(0, { name: 'api', nodes: both, servesClients: true }),
  };
  const on = (node: string): readonly Op[] =>
    ops.map((op) => ({ ...op, value: { ...value, fault: { kind: 'kill', nodes: [node] } } }));
  expect(['api1', 'api2', 'db'].map((node) => missedAnswers(plan, on(node)).length)).toEqual([0, 1, 0]);
});

test('the plain event is missed if no request was answered', () => {
  expect(missedAnswers({ schedule: scheduleOf([], { when: 'answer' }), nodes, roles }, [])).toEqual(['answer']);
});

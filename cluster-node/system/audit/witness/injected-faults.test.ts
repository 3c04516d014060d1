import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { injectedFaults } from './injected-faults.ts';

const fault = { kind: 'kill', nodes: ['n1'] };

function nemesis(atMs: number, value: object): Op {
  return { index: 0, process: 'nemesis', type: 'info', f: 'kill', value, timeNs: atMs * 1e6 };
}

const begin = [
  nemesis(10, { phase: 'inject', window: 0, fault }),
  nemesis(12, { phase: 'probe', window: 0, when: 'injected', fault, effective: true, evidence: '' }),
];

test('a fault is in force from the first probe until it is healed', () => {
  const heal = [nemesis(30, { phase: 'healing', window: 0, fault }), nemesis(35, { phase: 'heal', window: 0, fault })];
  expect(injectedFaults([...begin, ...heal])).toMatchObject([{ window: 1, fromMs: 12, toMs: 30, healedMs: 35 }]);
});

test('after an interruption a fault counts as in force only while it was observed', () => {
  expect(injectedFaults([...begin, nemesis(40, { phase: 'heal-all' })])).toMatchObject([{ toMs: 12, healedMs: 40 }]);
});

test('a fault whose stages were planned again counts as its probe saw it', () => {
  const planned = nemesis(10, { phase: 'inject', window: 0, fault: { kind: 'kill', nodes: ['n2'] } });
  const ops = [planned, ...begin.slice(1), nemesis(30, { phase: 'healing', window: 0, fault })];
  expect(injectedFaults(ops)).toMatchObject([{ fault }]);
});

import { expect, test } from 'vitest';
import { aimAtAnswer } from './aim-at-answer.ts';
import { trueNames } from './anchor.ts';

const roles = [
  { name: 'api', nodes: ['api'], servesClients: true },
  { name: 'db', nodes: ['db1', 'db2'], servesClients: false },
  { name: 'worker', nodes: ['worker1', 'worker2'], servesClients: false },
];
const cluster = { nodes: roles.flatMap(({ nodes }) => nodes), roles };

function stepOn(node: string, target: string, text = 'worker>db') {
  const plan = { on: 'nodes', target, fault: { kind: 'pause', nodes: [node] } } as const;
  const cue = { on: 'answer', text, nth: 1, withinMs: 1000, afterMs: 0 } as const;
  return { plan, cue, atMs: 0, healAfterMs: 1, ...aimAtAnswer({ plan, cue, target }, cluster) };
}

test('a fault on a role moves to the node that has asked, or to the one that has answered', () => {
  expect(trueNames(cluster, stepOn('worker1', 'worker'), 'worker2')('worker1')).toBe('worker2');
  expect(trueNames(cluster, stepOn('db1', 'db'), 'db2')('db1')).toBe('db2');
  expect([stepOn('worker1', 'worker'), stepOn('db1', 'db')].map(({ cue }) => 'isOfCallee' in cue)).toEqual([
    false,
    true,
  ]);
});

test('a fault on a named node stays there, and waits for an answer of that node', () => {
  expect(stepOn('worker2', 'worker2')).toMatchObject({ cue: { among: ['worker2'] } });
  expect(stepOn('worker2', 'worker2').aim).toBeUndefined();
});

test.each([
  ['api', 'worker>db'],
  ['worker2', 'worker1>db'],
])('a fault on %s has no part in %s, and waits for any such answer', (node, text) => {
  expect(stepOn(node, node, text).cue).not.toHaveProperty('among');
});

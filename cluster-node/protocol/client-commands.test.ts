import { expect, test } from 'vitest';
import { encodeCommand } from '../state-machine/command.ts';
import { HandDrivenCluster } from '../testing/hand-driven-cluster.ts';
import type { Effect } from './effects.ts';

test('a command is answered when another attempt by its client was executed', () => {
  const answers: Effect[] = [];
  const setting = { nodes: 3, phase1: 2, classic: 2, fast: null };
  const cluster = new HandDrivenCluster(setting, (_node, effect) => {
    if (effect.kind === 'answer') answers.push(effect);
  });
  const operation = { f: 'write', key: 'x', value: 1 } as const;
  const [first, second] = [1, 2].map((acknowledged) =>
    encodeCommand({ client: 'c', sequence: 2, acknowledged, operation }),
  );
  if (first === undefined || second === undefined) throw new Error('there are two attempts');
  cluster.step(1, { kind: 'command', value: second });
  cluster.step(1, { kind: 'message', from: 0, message: { kind: 'chosen', entries: [[1, first]], next: 2 } });
  expect(answers).toEqual([]);
  cluster.wait(1_000);
  cluster.step(1, { kind: 'timer', timer: 'tick' });
  expect(answers).toEqual([{ kind: 'answer', value: second, outcome: { kind: 'ok', value: 1 } }]);
});

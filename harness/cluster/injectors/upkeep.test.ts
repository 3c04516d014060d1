import { expect, test } from 'vitest';
import type { Fault } from '#interfaces';
import { Upkeep } from './upkeep.ts';

const error: Fault = { kind: 'error', variant: 'eio-once', rules: [], ending: null, keepsNames: false, nodes: ['n1'] };
const [one, other] = [{}, {}];

function runningNode() {
  const node = { isRunning: true, starts: 0 };
  const upkeep: Upkeep = new Upkeep({
    isRunning: () => node.isRunning,
    kill: async () => void (node.isRunning = false),
    start: async () => {
      Object.assign(node, { isRunning: true, starts: node.starts + 1 });
      upkeep.noteStart();
    },
  });
  upkeep.wanted = 'restart';
  return { node, upkeep };
}

test('a node starts when the last fault releases it', async () => {
  const { node, upkeep } = runningNode();
  upkeep.noteError(one, error);
  await upkeep.holdDown(other);
  await upkeep.release(other);
  expect([node.isRunning, upkeep.isExpectedBack]).toEqual([false, true]);
  await upkeep.release(one);
  expect(node).toEqual({ isRunning: true, starts: 1 });
});

test('a node that was struck while it was being stopped stays down', async () => {
  const { node, upkeep } = runningNode();
  upkeep.wanted = null;
  await upkeep.holdDown(one);
  await upkeep.release(one);
  expect([node.isRunning, upkeep.isExpectedBack]).toEqual([false, false]);
});

test('an error excuses a late exit of the same life, after which the node is restarted', async () => {
  const { node, upkeep } = runningNode();
  upkeep.noteError(one, error);
  await upkeep.release(one);
  expect([node.starts, upkeep.excuses]).toEqual([0, [error]]);
  node.isRunning = false;
  await upkeep.noteExit();
  expect([node.starts, upkeep.excuses]).toEqual([1, []]);
});

test('only a life that has met an error is renewed for the final checks', async () => {
  const { node, upkeep } = runningNode();
  await upkeep.renew();
  upkeep.noteError(one, error);
  await upkeep.release(one);
  await upkeep.renew();
  await upkeep.renew();
  expect(node).toEqual({ isRunning: true, starts: 1 });
});

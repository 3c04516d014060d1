import { expect, test } from 'vitest';
import { paxosRules } from './rules.ts';
import { Settled } from './settled.ts';

const { keptInstances } = paxosRules;
const many = keptInstances + 100;

test('instances that all nodes have on disk may be dropped, except the most recent', () => {
  const settled = new Settled(paxosRules, 0, 3);
  settled.onRecorded(0, many + 2);
  settled.onRecorded(1, many);
  expect(settled.forgettable).toBeLessThanOrEqual(0);
  expect(settled.ofAll).toEqual({});
  settled.onRecorded(2, many + 1);
  expect(settled.forgettable).toBe(100);
  expect(settled.ofAll).toEqual({ settled: many });
  expect(settled.ofThisNode(many + 50)).toEqual({ recorded: many + 2 });
});

test('a lower report from a node does not lower the watermark', () => {
  const settled = new Settled(paxosRules, 0, 1);
  settled.onRecorded(0, many);
  settled.onRecorded(0, 1);
  expect(settled.ofThisNode(many + 50)).toEqual({ recorded: many });
});

test('a higher watermark from a leader is adopted', () => {
  const settled = new Settled(paxosRules, 0, 2);
  settled.onSettled(many);
  settled.onSettled(many - 1);
  expect(settled.forgettable).toBe(100);
});

test('messages have no watermark while nothing may be dropped', () => {
  const settled = new Settled(paxosRules, 0, 1);
  settled.onRecorded(0, keptInstances);
  expect([settled.ofThisNode(many + 50), settled.ofAll]).toEqual([{}, {}]);
});

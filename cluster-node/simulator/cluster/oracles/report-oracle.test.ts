import { expect, test } from 'vitest';
import { type Message, roundOf } from '#cluster-node';
import { DurableMemory } from './durable-memory.ts';
import { ReportOracle } from './report-oracle.ts';

const names = ['n1', 'n2'];
const first = roundOf(1, 0, 0);
const second = roundOf(2, 0, 0);

/** An oracle that knows the disk of n2: a vote for x in instance 1, and one for y in instance 2. */
function oracle(...recorded: readonly number[]): ReportOracle {
  const memories = names.map(() => new DurableMemory());
  memories[1]?.add({ kind: 'vote', instance: 1, round: first, value: 'x' });
  memories[1]?.add({ kind: 'vote', instance: 2, round: first, value: 'y' });
  for (const instance of recorded) for (const memory of memories) memory.add({ kind: 'chosen', instance, value: 'x' });
  return new ReportOracle(names, memories);
}

type Vote = readonly [instance: number, round: number, value: string];

function report(votes: readonly Vote[], part = 0, parts = 1): Message {
  return { kind: 'phase1b', round: second, from: 1, part, parts, votes, chosen: [] } as unknown as Message;
}

const whole: readonly Vote[] = [
  [1, first, 'x'],
  [2, first, 'y'],
];

test('a report of all votes is accepted, in one part or in several', () => {
  expect(() => oracle().onReceived(0, 1, report(whole))).not.toThrow();
  const judge = oracle();
  for (const [part, vote] of whole.entries())
    expect(() => judge.onReceived(0, 1, report([vote], part, whole.length))).not.toThrow();
});

test.each<readonly [string, readonly Vote[], string]>([
  ['leaves out a vote', whole.slice(0, 1), 'n2 reports no vote for instance 2 to round 2 of n1, but has a vote for y'],
  ['names another value', [[1, first, 'z'], ...whole.slice(1)], 'n2 reports a vote for z in round 1 of n1'],
  ['names a vote that is not on disk', [...whole, [3, first, 'z']], 'but has no vote on its disk'],
])('a report that %s is a violation', (_what, votes, message) => {
  expect(() => oracle().onReceived(0, 1, report(votes))).toThrow(message);
});

test('votes may be omitted if all nodes have the chosen value on disk', () => {
  expect(() => oracle(1).onReceived(0, 1, report(whole.slice(1)))).not.toThrow();
  expect(() => oracle(2).onReceived(0, 1, report(whole.slice(1)))).toThrow('no vote for instance 1');
});

test('a repeated report may include a vote cast after the promise', () => {
  const memories = names.map(() => new DurableMemory());
  memories[1]?.add({ kind: 'vote', instance: 1, round: second, value: 'x' });
  const judge = new ReportOracle(names, memories);
  expect(() => judge.onReceived(0, 1, report([]))).not.toThrow();
  expect(() => judge.onReceived(0, 1, report([[1, second, 'x']]))).not.toThrow();
});

test('a single-instance report is checked like any other', () => {
  const reported = { kind: 'phase1b-instance', round: second, instance: 1, vote: null } as const;
  expect(() => oracle().onReceived(0, 1, reported)).toThrow('n2 reports no vote for instance 1');
});

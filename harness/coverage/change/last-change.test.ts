import { expect, test } from 'vitest';
import { type ChangeHit, lastChange } from './last-change.ts';

function hit(name: string, atNs: number, is: ChangeHit['is']): ChangeHit {
  return { name, atNs, is, file: 'a.c', line: 1, hasLines: true };
}

const hits = [
  hit('old', 1, 'changed'),
  hit('vote', 5, 'changed'),
  hit('tick', 7, 'function'),
  hit('late', 9, 'changed'),
];

test('a changed line comes before the other lines of a changed function, and later code does not count', () => {
  expect(lastChange(hits, { inputNs: 4, beforeNs: 9 })?.name).toBe('vote');
});

test('code that ran since the last input comes first', () => {
  expect(lastChange(hits, { inputNs: 6, beforeNs: 9 })?.name).toBe('tick');
  expect(lastChange(hits, { inputNs: 8, beforeNs: 9 })?.name).toBe('vote');
  expect(lastChange(hits, { inputNs: 0, beforeNs: 1 })).toBeNull();
});

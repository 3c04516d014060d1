import { expect, test } from 'vitest';
import type { ChangeHit } from '#harness/coverage';
import { lastChange } from './last-change.ts';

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
  expect(lastChange(hits, { fromNs: 0, beforeNs: 9 })?.name).toBe('vote');
});

test('a function counts if none of its changed lines has run', () => {
  expect(lastChange(hits, { fromNs: 6, beforeNs: 9 })?.name).toBe('tick');
  expect(lastChange(hits, { fromNs: 8, beforeNs: 9 })).toBeNull();
});

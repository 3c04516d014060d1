import { expect, test } from 'vitest';
import { rebuiltPlaces, withSparePlace } from './written-place.ts';

test('the first change to the disk stands in for the entry of an inlined function', () => {
  const calls = ['read', 'write', 'sync'] as const;
  const reached = calls.map((call) => ({ kind: 'call', call, files: 'log', stack: ['save', 'main'] }) as const);
  expect(withSparePlace('function=save', reached)).toEqual(['function=save', 'write of log in save < main']);
  expect(withSparePlace('function=load', reached)).toEqual(['function=load']);
});

test.each([
  ['the same build', ['flush < save < main', 'flush < main'], ['flush < save < main']],
  ['an inlined function', ['save < main', 'load < main'], ['save < main']],
  ['a function that is no longer inlined', ['put < flush < save < main'], ['put < flush < save < main']],
  ['two calls that fit equally well', ['flush < main', 'save < main'], ['flush < main', 'save < main']],
  ['a renamed function', ['flush < store < main', 'flush < main'], []],
  ['a call that is gone', ['load < main'], []],
])('a place after %s', (_change, stacks, expected) => {
  const reached = stacks.map(
    (stack) => ({ kind: 'call', call: 'sync', files: 'log', stack: stack.split(' < ') }) as const,
  );
  expect(rebuiltPlaces('sync of log in flush < save < main', reached)).toEqual(
    expected.map((stack) => `sync of log in ${stack}`),
  );
});

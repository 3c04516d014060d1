import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import type { Thread } from './thread.ts';
import { Turns } from './turns.ts';

const [one, other, parked] = [true, true, false].map((isAwake, tid) => ({ tid, isAwake })) as [Thread, Thread, Thread];
const rest = (): void => undefined;

test('a turn goes neither to a second thread nor to a parked one', () => {
  const turns = new Turns(seededRng(1));
  expect(() => turns.give(parked, rest)).toThrow('one thread has the turn');
  turns.give(one, () => expect(() => turns.give(other, rest)).toThrow('one thread has the turn'));
});

test('a thread goes on only during its own turn', () => {
  const turns = new Turns(seededRng(1));
  turns.give(one, () => {
    turns.requireTurn(one);
    expect(() => turns.requireTurn(other)).toThrow('only the thread that has the turn');
  });
  expect(() => turns.requireTurn(one)).toThrow('only the thread that has the turn');
});

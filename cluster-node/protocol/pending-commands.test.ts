import { expect, test } from 'vitest';
import { electionTimeoutMinMs, paceOf } from './pace.ts';
import { PendingCommands } from './pending-commands.ts';
import { Step } from './step.ts';
import { asValue } from './value.ts';

const pace = paceOf(electionTimeoutMinMs);
const { offerMs } = pace;
const first = asValue('first');
const second = asValue('second');

/** A step at `nowMs`. */
function at(nowMs: number): Step {
  return new Step(pace, nowMs);
}

test('the interval between proposals of a command doubles, up to eight times the first one', () => {
  const pending = new PendingCommands();
  pending.add(first, at(0));
  const offeredAfter: number[] = [];
  for (let times = 0; times <= 40; times += 1) {
    if (pending.takeDue(at(times * offerMs)).length > 0) offeredAfter.push(times);
  }
  expect(offeredAfter).toEqual([1, 3, 7, 15, 23, 31, 39]);
});

test('each command has its own interval, until it is executed', () => {
  const pending = new PendingCommands();
  pending.add(first, at(0));
  pending.add(second, at(offerMs / 2));
  expect(pending.takeDue(at(offerMs - 1))).toEqual([]);
  expect(pending.takeDue(at(offerMs))).toEqual([first]);
  expect(pending.takeDue(at(1.5 * offerMs))).toEqual([second]);
  pending.remove(first);
  expect(pending.takeDue(at(100 * offerMs))).toEqual([second]);
});

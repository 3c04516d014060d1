import { expect, test } from 'vitest';
import { cardinalityFamily } from '#quorums';
import { Learner } from './learner.ts';
import { OpenProposals } from './open-proposals.ts';
import { Recovery } from './recovery.ts';
import { Rivals } from './rivals.ts';
import { roundOf } from './round.ts';
import { Rounds } from './rounds.ts';
import { paxosRules } from './rules.ts';
import { asValue } from './value.ts';

const fast = roundOf(1, 0, 1);
const x = asValue('x');
const y = asValue('y');
const sevenNodes = 0b111_1111;

function leaderOfTen(): Readonly<{ learner: Learner; rivals: Rivals }> {
  const rounds = new Rounds(cardinalityFamily({ nodes: 10, phase1: 8, classic: 3, fast: 7 }));
  const learner = new Learner(paxosRules, rounds);
  return { learner, rivals: new Rivals(rounds, learner, new OpenProposals(10, paxosRules, learner)) };
}

test('a forced pick waits for awaited nodes only until a fast quorum has reported', () => {
  const { rivals } = leaderOfTen();
  const recovery = new Recovery(1, roundOf(1, 0, 2), fast, 0);
  recovery.awaited = 0b1111_1111;
  const pick = { kind: 'forced', case: 'K2b', value: x } as const;
  for (const [node, value] of [x, x, x, x, y, y].entries()) recovery.add(node, { round: fast, value });
  expect(rivals.mayBecomeFree(recovery, pick)).toBe(true);
  recovery.add(6, { round: fast, value: y });
  expect(rivals.mayBecomeFree(recovery, pick)).toBe(false);
});

test('a late vote for a command that was executed three instances earlier strands its instance', () => {
  const { learner, rivals } = leaderOfTen();
  learner.count(6, { instance: 4, round: fast, value: x });
  expect([rivals.isStranded(4, fast, sevenNodes), rivals.dueIn(4)]).toEqual([false, 0b11_1011_1111]);
  learner.learn(1, x);
  learner.takeNext();
  expect([rivals.isStranded(4, fast, sevenNodes), rivals.dueIn(4)]).toEqual([true, 0]);
});

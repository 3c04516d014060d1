import { describe, expect, test } from 'vitest';
import { Acceptor } from './acceptor.ts';
import type { Effect, Effects } from './effects.ts';
import type { ChosenEntry, Message } from './messages.ts';
import { electionTimeoutMinMs, paceOf } from './pace.ts';
import { type Round, roundOf } from './round.ts';
import { paxosRules } from './rules.ts';
import { Step } from './step.ts';
import { asValue, type Value } from './value.ts';

const lower = roundOf(1, 0, 0);
const round = roundOf(2, 1, 0);
const fast = roundOf(2, 1, 1);
const recovery = roundOf(2, 1, 2);
const higher = roundOf(3, 0, 0);
const x = asValue('x');
const y = asValue('y');

/** An acceptor that receives messages; each method returns the effects. */
class TestAcceptor {
  readonly acceptor = new Acceptor(paxosRules, 3);

  phase1a(asked: Round, from = 1, chosen: readonly ChosenEntry[] = []): Effects {
    return this.#effects((step) =>
      this.acceptor.onPhase1a(0, { kind: 'phase1a', round: asked, from }, () => chosen, step),
    );
  }

  phase1aInstance(asked: Round, instance: number): Effects {
    return this.#effects((step) =>
      this.acceptor.onPhase1aInstance(0, { kind: 'phase1a-instance', round: asked, instance }, step),
    );
  }

  phase2a(asked: Round, instance: number, value: Value, homes = 0): Effects {
    return this.#effects((step) =>
      this.acceptor.onPhase2a(0, { kind: 'phase2a', round: asked, instance, value, homes }, step),
    );
  }

  any(asked: Round, from: number, next = from): Effects {
    return this.#effects((step) => this.acceptor.onAny(0, { kind: 'any', round: asked, from, next }, step));
  }

  /** A proposal of node 2. */
  propose(value: Value, next = 1, chosen: readonly number[] = []): Effects {
    return this.#effects((step) =>
      this.acceptor.onPropose(2, { kind: 'propose', value, next }, (instance) => chosen.includes(instance), step),
    );
  }

  #effects(tell: (step: Step) => void): Effects {
    const step = new Step(paceOf(electionTimeoutMinMs), 0);
    tell(step);
    return step.effects;
  }
}

function send(message: Message, to = 0): Effect {
  return { kind: 'send', to, message };
}

function report(reported: Round, votes: readonly [number, Round, Value][] = [], from = 1): Effect {
  return send({ kind: 'phase1b', round: reported, from, part: 0, parts: 1, votes, chosen: [] });
}

function nack(refused: Round, promised: Round): Effect {
  return send({ kind: 'nack', round: refused, promised });
}

/** The effects of a vote: the record first, then the messages. */
function vote(instance: number, voted: Round, value: Value, tell: readonly number[] = [0]): Effects {
  return [
    { kind: 'persist', record: { kind: 'vote', instance, round: voted, value } },
    ...tell.map((to) => send({ kind: 'phase2b', instance, round: voted, value }, to)),
  ];
}

describe('a promise', () => {
  test('is written before it is sent', () => {
    const tested = new TestAcceptor();
    expect(tested.phase1a(round)).toEqual([{ kind: 'persist', record: { kind: 'promise', round } }, report(round)]);
    expect(tested.acceptor.promised).toBe(round);
  });

  test('is never lowered: a lower 1a gets a nack with the promised round', () => {
    const tested = new TestAcceptor();
    tested.phase1a(round);
    expect(tested.phase1a(lower)).toEqual([nack(lower, round)]);
    expect(tested.acceptor.promised).toBe(round);
  });

  test('is repeated for a repeated 1a, without writing it again', () => {
    const tested = new TestAcceptor();
    tested.phase1a(round);
    expect(tested.phase1a(round)).toEqual([report(round)]);
  });

  test('is refused below a vote, even without an earlier promise', () => {
    const tested = new TestAcceptor();
    tested.phase2a(round, 7, x);
    expect(tested.phase1a(lower)).toEqual([nack(lower, round)]);
  });

  test('reports every vote from the first requested instance on, decided instances included', () => {
    const tested = new TestAcceptor();
    for (const instance of [1, 2, 4]) tested.phase2a(lower, instance, x);
    tested.acceptor.onChosen(2, x);
    tested.acceptor.onApplied(x);
    const votes: [number, Round, Value][] = [
      [2, lower, x],
      [4, lower, x],
    ];
    expect(tested.phase1a(round, 2).at(-1)).toEqual(report(round, votes, 2));
  });

  test('reports many votes in several parts', () => {
    const tested = new TestAcceptor();
    const instances = Array.from({ length: 40 }, (_, index) => index + 1);
    for (const instance of instances) tested.phase2a(lower, instance, x);
    const chosen: ChosenEntry[] = [[1, x]];
    const parts = partsOf(tested.phase1a(round, 1, chosen));
    expect(parts.map(({ part, parts: of }) => [part, of])).toEqual([
      [0, 3],
      [1, 3],
      [2, 3],
    ]);
    expect(parts.flatMap(({ votes }) => votes.map(([instance]) => instance))).toEqual(instances);
    expect(parts.flatMap((part) => part.chosen)).toEqual(chosen);
  });
});

test('a repeated report keeps each instance in the same part, regardless of votes in between', () => {
  const tested = new TestAcceptor();
  const instances = Array.from({ length: 600 }, (_, index) => 2 * (index + 1));
  for (const instance of instances) tested.phase2a(lower, instance, x);
  const first = partsOf(tested.phase1a(round));
  tested.phase2a(round, 1, x);
  const second = partsOf(tested.phase1a(round));
  expect(second[0]?.votes.length).toBe((first[0]?.votes.length ?? 0) + 1);
  expect(second.slice(1)).toEqual(first.slice(1));
});

test('after a vote in a higher round a report is not repeated', () => {
  const tested = new TestAcceptor();
  tested.phase1a(round);
  tested.phase1aInstance(higher, 1);
  tested.phase2a(higher, 1, x);
  expect(tested.phase1a(round)).toMatchObject([{ kind: 'send', message: { kind: 'nack', round, promised: higher } }]);
});

describe('a promise for one instance', () => {
  test('is written before it is sent with the vote, and does not affect other instances', () => {
    const tested = new TestAcceptor();
    tested.any(fast, 1);
    tested.propose(x);
    expect(tested.phase1aInstance(recovery, 1)).toEqual([
      { kind: 'persist', record: { kind: 'promise-instance', instance: 1, round: recovery } },
      send({ kind: 'phase1b-instance', round: recovery, instance: 1, vote: { round: fast, value: x } }),
    ]);
    expect(tested.acceptor.promised).toBe(0);
    expect(tested.propose(y)).toEqual(vote(2, fast, y, [1, 2]));
  });

  test('closes the fast round in its instance, so that a late proposal goes to the next one', () => {
    const tested = new TestAcceptor();
    tested.any(fast, 1);
    tested.phase1aInstance(recovery, 1);
    expect(tested.propose(x)).toEqual(vote(2, fast, x, [1, 2]));
  });

  test('refuses a lower 2a in that instance', () => {
    const tested = new TestAcceptor();
    tested.phase1aInstance(recovery, 1);
    expect(tested.phase2a(round, 1, x)).toEqual([nack(round, recovery)]);
    expect(tested.phase2a(round, 2, x)).toEqual(vote(2, round, x));
  });

  test('is refused below a higher promise, and repeated for the same round', () => {
    const tested = new TestAcceptor();
    tested.phase1a(higher);
    expect(tested.phase1aInstance(recovery, 1)).toEqual([nack(recovery, higher)]);
    const again = new TestAcceptor();
    again.phase1aInstance(recovery, 1);
    expect(again.phase1aInstance(recovery, 1)).toEqual([
      send({ kind: 'phase1b-instance', round: recovery, instance: 1, vote: null }),
    ]);
  });

  test('is replaced by the vote if the acceptor has already voted in that round', () => {
    const tested = new TestAcceptor();
    tested.phase2a(recovery, 1, x);
    expect(tested.phase1aInstance(recovery, 1)).toEqual([
      send({ kind: 'phase2b', instance: 1, round: recovery, value: x }),
    ]);
  });

  test('prevents a lower promise for all instances', () => {
    const tested = new TestAcceptor();
    tested.phase1aInstance(recovery, 1);
    expect(tested.phase1a(round)).toEqual([nack(round, recovery)]);
  });
});

describe('a vote', () => {
  test('is written before it is sent, with round and value in one record', () => {
    expect(new TestAcceptor().phase2a(round, 3, x)).toEqual(vote(3, round, x));
  });

  test('also goes to the homes that its 2a names, and to the coordinator only once', () => {
    expect(new TestAcceptor().phase2a(recovery, 1, x, 0b101)).toEqual(vote(1, recovery, x, [0, 2]));
  });

  test('needs no promise of its round', () => {
    const tested = new TestAcceptor();
    tested.phase1a(lower);
    expect(tested.phase2a(round, 1, x)).toEqual(vote(1, round, x));
  });

  test('is refused below the promise', () => {
    const tested = new TestAcceptor();
    tested.phase1a(round);
    expect(tested.phase2a(lower, 1, x)).toEqual([nack(lower, round)]);
    expect(tested.acceptor.voteIn(1)).toBeNull();
  });

  test('is refused below a vote', () => {
    const tested = new TestAcceptor();
    tested.phase2a(round, 1, x);
    expect(tested.phase2a(lower, 1, y)).toEqual([nack(lower, round)]);
    expect(tested.acceptor.voteIn(1)).toEqual({ round, value: x });
  });

  test('is cast once per round: a second value is answered with the first vote', () => {
    const tested = new TestAcceptor();
    tested.phase2a(round, 1, x);
    expect(tested.phase2a(round, 1, y)).toEqual([send({ kind: 'phase2b', instance: 1, round, value: x })]);
    expect(tested.acceptor.voteIn(1)).toEqual({ round, value: x });
  });

  test('is replaced by the vote of a higher round', () => {
    const tested = new TestAcceptor();
    tested.phase2a(round, 1, x);
    expect(tested.phase2a(higher, 1, y)).toEqual(vote(1, higher, y));
    expect(tested.phase1a(roundOf(4, 0, 0)).at(-1)).toEqual(report(roundOf(4, 0, 0), [[1, higher, y]]));
  });
});

describe('a fast round', () => {
  test('gets a vote for each proposal in order of arrival, sent to the coordinator and the proposer', () => {
    const tested = new TestAcceptor();
    tested.any(fast, 5);
    expect(tested.propose(x)).toEqual(vote(5, fast, x, [1, 2]));
    expect(tested.propose(y)).toEqual(vote(6, fast, y, [1, 2]));
  });

  test('gets no votes for proposals before ANY', () => {
    expect(new TestAcceptor().propose(x)).toEqual([]);
  });

  test('is not opened below the promise', () => {
    const tested = new TestAcceptor();
    tested.phase1a(higher);
    expect(tested.any(fast, 1)).toEqual([nack(fast, higher)]);
    expect(tested.propose(x)).toEqual([]);
  });

  test('is closed by a higher promise', () => {
    const tested = new TestAcceptor();
    tested.any(fast, 1);
    tested.phase1a(higher);
    expect(tested.acceptor.openRound).toBeNull();
    expect(tested.propose(x)).toEqual([]);
  });

  test('is not replaced by a lower one after a late ANY', () => {
    const tested = new TestAcceptor();
    tested.any(roundOf(3, 0, 1), 9);
    tested.any(fast, 1);
    expect(tested.propose(x)).toEqual(vote(9, roundOf(3, 0, 1), x, [0, 2]));
  });

  test('skips instances that are decided, have a vote, or have a higher promise', () => {
    const tested = new TestAcceptor();
    tested.any(fast, 1);
    tested.phase2a(recovery, 2, y);
    tested.phase1aInstance(recovery, 3);
    expect(tested.propose(x, 1, [1])).toEqual(vote(4, fast, x, [1, 2]));
  });

  test('repeats the vote for a value instead of voting for it twice', () => {
    const tested = new TestAcceptor();
    tested.any(fast, 1);
    tested.propose(x);
    expect(tested.propose(x)).toEqual(vote(1, fast, x, [1, 2]).slice(1));
  });

  test('gets a new vote for a value that lost its instance, and none for a value that won', () => {
    const tested = new TestAcceptor();
    tested.any(fast, 1);
    tested.propose(x);
    tested.acceptor.onChosen(1, x);
    expect(tested.propose(x)).toEqual(vote(1, fast, x, [1, 2]).slice(1));
    tested.propose(y);
    tested.acceptor.onChosen(2, x);
    expect(tested.propose(y)).toEqual(vote(3, fast, y, [1, 2]));
  });

  test('skips ahead to the instance of the other nodes, so one missed command does not make all later ones collide', () => {
    const tested = new TestAcceptor();
    tested.any(fast, 1, 4);
    expect(tested.propose(x)).toEqual(vote(4, fast, x, [1, 2]));
    expect(tested.propose(y, 8)).toEqual(vote(8, fast, y, [1, 2]));
    tested.acceptor.realign(3);
    expect(tested.acceptor.cursor).toBe(9);
  });
});

test('forgetting instances removes their votes and the values of an open round', () => {
  const tested = new TestAcceptor();
  tested.any(fast, 1);
  for (const value of [x, y]) tested.propose(value);
  tested.acceptor.forgetThrough(1);
  const { instances, open } = tested.acceptor.describe();
  expect(instances).toEqual([[2, { promised: fast, vote: { round: fast, value: y } }]]);
  expect(open?.places).toEqual([[['y', 2]], [[2, ['y']]]]);
});

test('promises and votes survive a restart, and a fast round stays closed until the next ANY', () => {
  const tested = new TestAcceptor();
  tested.acceptor.restorePromise(lower);
  tested.acceptor.restoreVote(1, { round, value: x });
  tested.acceptor.restoreInstancePromise(2, recovery);
  expect(tested.propose(y)).toEqual([]);
  expect(tested.phase2a(lower, 1, y)).toEqual([nack(lower, round)]);
  expect(tested.phase2a(round, 2, y)).toEqual([nack(round, recovery)]);
  expect(tested.phase2a(lower, 3, y)).toEqual(vote(3, lower, y));
  expect(tested.phase1a(higher).at(-1)).toEqual(
    report(higher, [
      [1, round, x],
      [3, lower, y],
    ]),
  );
});

function partsOf(effects: Effects): Extract<Message, { kind: 'phase1b' }>[] {
  return sent(effects).filter((message) => message.kind === 'phase1b');
}

function sent(effects: Effects): Message[] {
  return effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message] : []));
}

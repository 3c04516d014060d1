import { type Round, sizes, type Value } from '#cluster-node';
import { ownValues, send } from './proposers.ts';
import type { Strategy, Variant } from './variant.ts';

/** Odd rounds belong to x, even rounds to y. A proposer that is bound to the other value has to repeat phase 1 in a round of that value. */
export const byValue: Strategy = {
  isShared: false,
  isGranted: false,
  propose: (attempt, value, proposers) => {
    if (value === valueOfRound(attempt.round)) return send(attempt, value, proposers);
    return attempt.pick.kind === 'free' ? null : { event: { kind: 'give-up', attempt }, next: proposers };
  },
};

export const roundsByValue: Variant = {
  name: 'rounds-by-value',
  idea: 'each round belongs to a value, and any proposer may send that value in it',
  system: sizes(3, 2, 2),
  plan: ['value', 'value', 'value'],
  situations: {
    'a proposer gives up a round, because it is bound to the other value': (event) => event.kind === 'give-up',
    "a proposer sends the other proposer's value in a round of that value": (event) =>
      event.kind === 'propose' &&
      event.attempt.plan[event.round - 1] === 'value' &&
      event.value !== ownValues[event.attempt.proposer],
  },
  mutants: [
    {
      name: 'next-value-without-asking',
      wrongStep: 'a proposer that is bound to the other value sends it in the next round, without a new phase 1',
      system: sizes(3, 2, 2),
      plan: ['value', 'value', 'value'],
      rules: {
        value: {
          ...byValue,
          propose: (attempt, value, proposers) => {
            const move = byValue.propose(attempt, value, proposers);
            const next = (attempt.round + 1) as Round;
            const skips = move?.event.kind === 'give-up' && attempt.plan[next - 1] === 'value';
            return skips ? send(attempt, value, proposers, next) : move;
          },
        },
      },
    },
  ],
};

function valueOfRound(round: Round): Value {
  return ownValues[round % 2 === 1 ? 0 : 1];
}

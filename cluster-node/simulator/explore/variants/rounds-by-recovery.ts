import { sizes } from '#cluster-node';
import { decideOf } from './decide-of.ts';
import { send } from './proposers.ts';
import type { Strategy, Variant } from './variant.ts';

/** Any proposer may send any value that its pick permits. The fast step of the nodes is such a round, but only after a classic one. */
export const byRecovery: Strategy = { isShared: true, isGranted: false, propose: send };

export const roundsByRecovery: Variant = {
  name: 'rounds-by-recovery',
  idea: 'any proposer may use any round, and a higher round recovers a collision',
  system: sizes(3, 3, 1, 2),
  plan: ['recovery', 'recovery', 'recovery'],
  situations: {
    'a round carries two values': (event) => event.kind === 'propose' && event.isSecond,
    'a proposer finds the one value that a collision may have chosen': (event) =>
      event.kind === 'propose' && event.attempt.pick.case === 'K2b',
  },
  mutants: [
    {
      name: 'highest-round-counted-alone',
      wrongStep:
        'a proposer is free if the highest reported round has too few votes, although a lower round chose a value',
      system: sizes(3, 3, 1, 2),
      plan: ['recovery', 'recovery', 'recovery'],
      rules: decideOf('no-k2a'),
    },
  ],
};

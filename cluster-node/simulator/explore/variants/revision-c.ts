import { highestRound, noRound, paxosRules, pickValue, sizes } from '#cluster-node';
import { decideOf } from './decide-of.ts';
import type { Attempt, Variant } from './variant.ts';

/** The `decide` of the nodes already has this rule. It takes effect in phase 1 here, because no unknown round lies between two rounds. */
export const revisionC: Variant = {
  name: 'revision-c',
  idea: 'phase 1 ends as soon as the silent acceptors cannot have chosen another value',
  system: sizes(3, 2, 2),
  plan: ['owner', 'owner', 'owner'],
  situations: {
    'one reported vote of the round just below ends phase 1': (event) =>
      event.kind === 'propose' &&
      lacksQuorum(event.attempt) &&
      event.attempt.reports.size === 1 &&
      event.attempt.pick.kind === 'forced' &&
      highestRound(event.attempt.reports) === event.round - 1,
    'the first round needs no phase 1': (event) => event.kind === 'propose' && event.attempt.reports.size === 0,
  },
  mutants: [
    {
      name: 'revision-c-on-fast-round',
      wrongStep: 'one reported vote of the round just below ends phase 1, even if that round may carry several values',
      system: sizes(3, 3, 1, 2),
      plan: ['recovery', 'owner'],
      rules: decideOf('revision-c-on-fast-round'),
    },
    {
      name: 'any-vote-ends-phase-1',
      wrongStep: 'one reported vote ends phase 1, even if other rounds lie between',
      system: sizes(3, 2, 2),
      plan: ['owner', 'owner', 'owner'],
      rules: {
        decide: (reports, round, from, rounds) =>
          highestRound(reports) === noRound
            ? paxosRules.decide(reports, round, from, rounds)
            : pickValue(reports, from, rounds),
      },
    },
  ],
};

function lacksQuorum({ rounds, round, reporters }: Attempt): boolean {
  return !rounds.familyOf(round).isPhase1(reporters);
}

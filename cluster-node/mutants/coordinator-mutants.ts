import { pickValue } from '../protocol/decide.ts';
import { noRound, roundNumber, roundOwner, withStep } from '../protocol/round.ts';
import { paxosRules, type Rules } from '../protocol/rules.ts';
import { broken, firstAbsent, type Mutant, sizes } from './mutant.ts';

/** The number of quorum settings that the mutant of bug 60 can distinguish. */
const settingsMax = 16;

/**
 * Coordinators that begin rounds, count reports, open fast steps or recover wrongly. protocol.md 4.2 to 4.4 and 4.9.
 */
export const coordinatorMutants: readonly Mutant[] = [
  {
    name: 'recovery-too-small',
    number: 18,
    wrongStep: 'a collision is recovered from any reports, although a value that none of them names may be chosen',
    system: sizes(3, 3, 1, 2),
    rules: broken({ decide: pickAtOnce }),
  },
  {
    name: 'any-though-constrained',
    number: 19,
    wrongStep: 'the fast step also opens instances in which phase 1 found votes, instead of completing them first',
    system: sizes(4, 3, 2, 3),
    rules: broken({
      finishesThrough: (lastUsed, usesFastRounds) => (usesFastRounds ? 0 : lastUsed),
      anyFrom: (_next, asked) => asked,
      anyNext: (_highestSeen, from) => from,
    }),
  },
  {
    name: 'recovery-in-same-round',
    number: 20,
    wrongStep: 'a collision is recovered in the round that collided, and acceptors overwrite their votes',
    system: sizes(3, 3, 1, 2),
    rules: broken({
      recoveryRound: (round) => withStep(round, 1),
      // otherwise the coordinator would not wait for reports at all
      decide: (reports, round, from, rounds) =>
        paxosRules.decide(reports, round === from ? withStep(round, 2) : round, from, rounds),
      mayVote: (round, promised, vote) => round >= promised && (vote === null || vote.round <= round),
    }),
  },
  {
    name: 'round-reused',
    number: 21,
    wrongStep: 'a restarted coordinator forgets its rounds, and begins one of them again',
    system: sizes(3, 3, 1),
    rules: broken({ rememberedRound: () => noRound }),
  },
  {
    name: 'jump-on-nack',
    number: 22,
    wrongStep: 'after a nack a coordinator continues with its own values in a higher round, without a phase 1',
    system: sizes(3, 2, 2),
    rules: broken({
      beginsAfterNack: () => true,
      mayLead: (reporters, quorums, followsNack) => (followsNack ? reporters !== 0 : quorums.isPhase1(reporters)),
      decide: pickAtOnce,
    }),
  },
  {
    name: 'mixed-reports',
    number: 23,
    wrongStep: 'a report for an older round counts for the current one',
    system: sizes(3, 2, 2),
    rules: broken({ countsReport: (reported, begun) => reported <= begun }),
  },
  {
    name: 'duplicate-report',
    number: 24,
    wrongStep: 'a repeated report counts twice',
    system: sizes(3, 3, 1),
    rules: broken({
      reporter: (sender, counted, nodes) =>
        (counted & (1 << sender)) === 0 ? sender : firstAbsent(counted, nodes, sender),
    }),
  },
  {
    name: 'own-vote-at-once',
    number: 35,
    wrongStep: 'a leader counts its own vote before it is on disk',
    system: sizes(3, 3, 1),
    rules: broken({
      askForVotes: (phase2a, nodes, step) => {
        step.send(roundOwner(phase2a.round), { ...phase2a, kind: 'phase2b' });
        paxosRules.askForVotes(phase2a, nodes, step);
      },
    }),
  },
  {
    name: 'hole-filled-blindly',
    number: 37,
    wrongStep: 'phase 1 starts after the highest instance known to be chosen, and earlier holes get a no-op',
    system: sizes(3, 2, 2),
    rules: broken({ asksFrom: (_chosenThrough, highestChosen) => highestChosen + 1 }),
  },
  {
    name: 'new-sizes-at-once',
    number: 52,
    wrongStep: 'after a change of the quorums, phase 1 asks only a quorum of the new ones',
    system: sizes(3, 3, 1),
    rules: broken({ phase1Families: (settings) => settings.slice(-1) }),
  },
  {
    name: 'setting-below-number',
    number: 60,
    wrongStep:
      'a round with old quorums can be above one with new quorums, because the setting is the last part of its number',
    system: sizes(3, 1, 3),
    rules: broken({
      settingOf: (round) => roundNumber(round) % settingsMax,
      nextNumber: (seen, setting) =>
        (Math.floor(Math.max(...seen.map(roundNumber)) / settingsMax) + 1) * settingsMax + setting,
    }),
  },
  {
    name: 'settled-by-hearsay',
    number: 65,
    wrongStep: 'a node believes that old quorums are obsolete before it knows everything that they have chosen',
    system: sizes(3, 3, 1),
    rules: broken({ settledThrough: (_chosenThrough, highestChosen) => highestChosen }),
  },
  {
    name: 'everybodys-first-round-is-free',
    number: 66,
    wrongStep: 'every node leads in its first round without asking the others',
    system: sizes(3, 2, 2),
    rules: broken({ leadsUnasked: (_self, isNew) => isNew }),
  },
  {
    name: 'free-round-again',
    number: 67,
    wrongStep: 'the first node leads without asking the others, even after a restart',
    system: sizes(3, 2, 2),
    rules: broken({
      leadsUnasked: (self) => self === 0,
      decide: (reports, _round, from, rounds) => pickValue(reports, from, rounds),
    }),
  },
  {
    name: 'any-from-too-low',
    number: 55,
    wrongStep: 'ANY also opens instances that step 0 has completed',
    system: sizes(3, 3, 1, 2),
    rules: broken({ anyFrom: (_next, asked) => asked, anyNext: (_highestSeen, from) => from }),
  },
  {
    name: 'classic-after-any',
    number: 57,
    wrongStep: 'a coordinator assigns commands to instances of step 0 after the ANY of step 1',
    system: sizes(3, 3, 1, 2),
    rules: broken({ mayAssign: (mode) => mode === 'classic' || mode === 'fast' }),
  },
  {
    name: 'incomplete-report',
    number: 63,
    wrongStep: 'a report counts as soon as one of its parts has arrived',
    system: sizes(3, 2, 2),
    rules: broken({ votesPerPart: 1, isComplete: () => true }),
  },
  {
    name: 'earlier-recovery-report',
    number: 80,
    wrongStep: 'a report for one instance counts for its recovery in a later round',
    system: sizes(4, 3, 2, 3),
    rules: broken({ countsInstanceReport: () => true }),
  },
];

/** Picks as soon as there is one report, without waiting for more. */
function pickAtOnce(...[reports, , from, rounds]: Parameters<Rules['decide']>): ReturnType<Rules['decide']> {
  return reports.size === 0 ? 'wait' : pickValue(reports, from, rounds);
}

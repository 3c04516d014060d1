import { roundOf, withStep } from '../protocol/round.ts';
import type { CommandOutcome } from '../protocol/state-machine.ts';
import type { Value } from '../protocol/value.ts';
import { decodeCommand } from '../state-machine/command.ts';
import { broken, firstAbsent, type Mutant, sizes } from './mutant.ts';

/** Learners that count votes wrongly, believe wrong reports, or execute the wrong commands. protocol.md 4.5 and 4.6. */
export const learnerMutants: readonly Mutant[] = [
  {
    name: 'fast-counted-as-classic',
    number: 17,
    wrongStep: 'a learner accepts the votes of a classic quorum in a fast round',
    system: sizes(3, 2, 2, 3),
    rules: broken({ isChosen: (round, voters, rounds) => rounds.familyOf(round).isClassic(voters) }),
  },
  {
    name: 'learner-mixes-rounds',
    number: 25,
    wrongStep: 'votes for a value are summed over rounds',
    system: sizes(3, 2, 2, 3),
    rules: broken({ tallyKey: (_round, value) => value }),
  },
  {
    name: 'learner-ignores-value',
    number: 26,
    wrongStep: 'the votes of a round are summed over values',
    system: sizes(3, 2, 2, 3),
    rules: broken({ tallyKey: (round) => String(round) }),
  },
  {
    name: 'duplicate-vote',
    number: 27,
    wrongStep: 'a repeated vote counts twice',
    system: sizes(3, 1, 3),
    rules: broken({
      voter: (sender, counted, nodes) =>
        (counted & (1 << sender)) === 0 ? sender : firstAbsent(counted, nodes, sender),
    }),
  },
  {
    name: 'reports-counted-over-rounds',
    number: 68,
    wrongStep: 'votes for a value that acceptors report to a new leader are summed over rounds',
    system: sizes(3, 2, 2, 3),
    rules: broken({ reportedBallot: (vote) => ({ ...vote, round: roundOf(1, 0, 0) }) }),
  },
  {
    name: 'fast-reports-by-classic-size',
    number: 69,
    wrongStep: 'reported votes of a fast round count as decided with a classic quorum',
    system: sizes(3, 2, 2, 3),
    rules: broken({ reportedBallot: (vote) => ({ ...vote, round: withStep(vote.round, 0) }) }),
  },
  {
    name: 'commit-by-index',
    number: 38,
    wrongStep: 'a node uses only the instance of a reported decision, and treats its own vote as the value',
    system: sizes(3, 2, 2),
    rules: broken({ announcedValue: (announced, vote) => vote?.value ?? announced }),
  },
  {
    name: 'applies-past-a-hole',
    number: 39,
    wrongStep: 'a replica skips instances whose value is unknown',
    system: sizes(3, 2, 2),
    rules: broken({
      nextToApply: (applied, chosen) => {
        const later = chosen.entries().find(([instance]) => instance > applied);
        return later?.[0] ?? applied + 1;
      },
    }),
  },
  {
    name: 'no-sessions',
    number: 40,
    wrongStep: 'a command that is chosen twice is executed twice',
    system: sizes(3, 2, 2),
    rules: broken({ outcomeBefore: () => null }),
  },
  {
    name: 'highest-sequence-only',
    number: 42,
    wrongStep:
      'only the highest sequence of each client is kept, so an earlier command that is chosen later counts as a duplicate',
    system: sizes(3, 2, 2),
    rules: broken({
      outcomeBefore: ({ outcomes }, sequence) => {
        const highest = Math.max(...outcomes.keys());
        return sequence <= highest ? (outcomes.get(highest) ?? null) : null;
      },
    }),
  },
  {
    name: 'early-answer',
    number: 44,
    wrongStep: 'a leader answers after the first vote',
    system: sizes(5, 3, 3),
    rules: broken({ isChosen: () => true }),
  },
  {
    name: 'answered-when-chosen',
    number: 71,
    wrongStep: 'a node answers a write when it is chosen, although earlier instances are undecided',
    system: sizes(4, 3, 2, 3),
    rules: broken({ outcomeWhenChosen: outcomeOfWrite }),
  },
  {
    name: 'whole-request-deduplicated',
    number: 76,
    wrongStep:
      'a command counts as a duplicate only if the whole request is the same, although a client changes it between attempts',
    system: sizes(3, 2, 2),
    rules: broken({ sessionKey: (sequence, acknowledged) => sequence * 2 ** 20 + acknowledged }),
  },
  {
    name: 'apply-reads-clock',
    number: 54,
    wrongStep: 'a replica skips a command that seems older than the previous one by its own wall clock',
    system: sizes(3, 2, 2),
    rules: broken({ executes: (wallMs, lastWallMs) => wallMs >= lastWallMs }),
  },
];

function outcomeOfWrite(value: Value): CommandOutcome | null {
  const operation = decodeCommand(value)?.operation;
  return operation?.f === 'write' ? { kind: 'ok', value: operation.value } : null;
}

import { finishes, leads, n1ProposesX, opensFast, proposesY, xAndZAreChosen } from './openings.ts';
import {
  any,
  begins,
  crashes,
  type Directed,
  enableTimeouts,
  holds,
  loses,
  passes,
  phase1,
  phase2,
  proposes,
  recovers,
  repeats,
  writes,
} from './schedule.ts';

export const coordinatorSchedules: readonly Directed[] = [
  {
    mutant: 'recovery-too-small',
    because:
      'n2 and n3 choose x in a fast round, but n1 has not received their votes. It recovers the instance with only its own vote for y and gets y chosen.',
    steps: [
      ...opensFast('n1', 10, ['n2', 'n3'], ['n2', 'n3']),
      writes(30, 'n1', 'y'),
      writes(40, 'n2', 'x'),
      proposes('n2', ['n3'], 'x'),
      enableTimeouts(50, 'n1'),
    ],
  },
  {
    mutant: 'any-though-constrained',
    because:
      'n1 and n2 choose x. n4 gets the vote of n2 in a report, but still opens the instance with ANY. n2, n3 and n4 vote for y.',
    steps: [
      ...n1ProposesX(['n2', 'n3']),
      phase2('n1', ['n2']),
      ...opensFast('n4', 40, ['n2', 'n3'], ['n2', 'n3']),
      writes(60, 'n4', 'y'),
      proposes('n4', ['n2', 'n3'], 'y'),
    ],
  },
  {
    mutant: 'recovery-in-same-round',
    because:
      'n1 votes for y and n2 for x. n3 reports no vote, but may still vote later in the same round. It votes for x, which is chosen, and then for y, which the recovery picked.',
    steps: [
      phase1('n1', ['n2', 'n3']),
      passes({ kind: 'any', from: 'n1', to: 'n2', nth: 1 }),
      // Later ANY messages would show n3 that the instance is in use.
      passes({ kind: 'any', from: 'n1', to: 'n3', nth: 1 }),
      begins(10, 'n1', 'fast'),
      writes(30, 'n1', 'y', { client: 1 }),
      writes(40, 'n2', 'x', { client: 2 }),
      holds(150, { kind: 'propose', from: 'n2', to: 'n3' }),
      passes({ kind: 'phase2b', from: 'n3', to: 'n2' }),
      passes({ kind: 'phase2b', from: 'n2', to: 'n1' }),
      enableTimeouts(50, 'n1'),
      passes({ kind: 'phase1a-instance', from: 'n1' }),
      passes({ kind: 'phase1b-instance', to: 'n1' }),
      holds(170, { kind: 'phase2a', from: 'n1', to: 'n2' }),
    ],
  },
  {
    mutant: 'round-reused',
    because:
      'n1 sends a 2a for x and crashes before it votes. It begins the same round again and gets y chosen. Then the first 2a reaches n2, and both values are chosen in one round.',
    steps: [
      ...n1ProposesX(['n2', 'n3']),
      holds(80, { kind: 'phase2a', from: 'n1', to: 'n2', writes: 1 }),
      crashes(20.5, ['n1'], 10),
      begins(40, 'n1'),
      writes(60, 'n1', 'y'),
      // n1 also forgets that y is chosen, so the next leader has to pick between the two votes.
      crashes(70, ['n1'], 5),
      ...leads('n2', 90, ['n1', 'n3']),
    ],
  },
  {
    mutant: 'jump-on-nack',
    because:
      'y is chosen in the round of n2, and n1 does not know it. After a nack from n3, n1 moves to a higher round without phase 1 and gets x chosen.',
    steps: [
      ...leads('n1', 10, ['n2'], 1),
      ...proposesY('n2', [30, 40], ['n3']),
      writes(60, 'n1', 'x'),
      phase2('n1', ['n3']),
      passes({ kind: 'nack', from: 'n3', to: 'n1' }),
    ],
  },
  {
    mutant: 'mixed-reports',
    because:
      'In the first round of n1, n2 and n3 report no votes, and then n1 and n2 choose x. n1 restarts, begins another round, and accepts late copies of the old reports.',
    steps: [
      repeats(2, { kind: 'phase1a', from: 'n1', to: 'n2', nth: 1 }),
      passes({ kind: 'phase1a', from: 'n1', to: 'n3', nth: 1 }),
      holds(60.5, { kind: 'phase1b', from: 'n2', to: 'n1', nth: 2 }),
      passes({ kind: 'phase1b', from: 'n2', to: 'n1', nth: 1 }),
      holds(60.5, { kind: 'phase1b', from: 'n3', to: 'n1', nth: 1 }),
      begins(10, 'n1'),
      writes(20, 'n1', 'x'),
      phase2('n1', ['n2']),
      crashes(40, ['n1'], 10),
      begins(60, 'n1'),
      writes(80, 'n1', 'y'),
    ],
  },
  {
    mutant: 'duplicate-report',
    because:
      'A vote of n1 alone chooses x, so a new leader needs reports from all nodes. n2 counts two copies of the report of n3 as two reports, and gets y chosen in the same instance.',
    steps: [
      ...n1ProposesX(['n2', 'n3']),
      passes({ kind: 'phase1a', from: 'n2', to: 'n3' }),
      repeats(2, { kind: 'phase1b', from: 'n3', to: 'n2' }),
      begins(40, 'n2'),
      writes(60, 'n2', 'y'),
    ],
  },
  {
    mutant: 'own-vote-at-once',
    because: 'A vote of n1 alone chooses x. n1 answers before its vote is on disk, crashes and loses the vote.',
    steps: [
      ...n1ProposesX(['n2', 'n3']),
      crashes(20.5, ['n1'], 10),
      ...leads('n2', 50, ['n1', 'n3']),
      writes(70, 'n2', 'y'),
    ],
  },
  {
    mutant: 'hole-filled-blindly',
    because:
      'x and z are chosen in instances 1 and 2. n3 knows only the second, requests reports only for later instances, and fills instance 1 with a no-op.',
    steps: [
      ...xAndZAreChosen,
      passes({ kind: 'chosen', from: 'n1', to: 'n3', writes: 3 }),
      ...finishes('n3', 50, ['n2']),
    ],
  },
  {
    mutant: 'any-from-too-low',
    because:
      'n2 completes x in instance 1, but still opens the instance to fast proposals. n1 and n3 do not know that it is decided and vote for y.',
    steps: [
      ...n1ProposesX(['n2', 'n3']),
      crashes(40, ['n1'], 10),
      ...opensFast('n2', 70, ['n1', 'n3'], ['n1', 'n3']),
      writes(90, 'n3', 'y'),
      proposes('n3', ['n1'], 'y'),
    ],
  },
  {
    mutant: 'classic-after-any',
    because:
      'n1 has opened its fast round, but proposes x in instance 1 as in a classic round, where its own vote chooses x. n2 and n3 vote for the proposal y there.',
    steps: [
      phase1('n1', ['n2', 'n3']),
      holds(60, { kind: 'any', from: 'n1', to: 'n2' }),
      any('n1', ['n3']),
      passes({ kind: 'heartbeat', from: 'n1', to: 'n2', nth: 1 }),
      begins(10, 'n1', 'fast'),
      passes({ kind: 'forward', from: 'n2', to: 'n1' }),
      writes(30, 'n2', 'x', { retry: { afterMs: 10, node: 'n1' } }),
      writes(80, 'n3', 'y'),
      proposes('n3', ['n2'], 'y'),
    ],
  },
  {
    mutant: 'incomplete-report',
    because:
      'x and z are chosen in instances 1 and 2. Only the part of the report of n2 about instance 2 arrives, and n3 fills instance 1 with a no-op.',
    steps: [
      ...xAndZAreChosen,
      loses({ kind: 'phase1b', from: 'n2', to: 'n3', writes: 1 }),
      ...finishes('n3', 50, ['n2']),
    ],
  },
  {
    mutant: 'earlier-recovery-report',
    because:
      'n2 and n3 report no vote for a recovery of instance 1, and their reports are late. In the next fast round of n1, x is chosen there and acknowledged. n1 recovers the instance again, counts the late reports, and chooses a no-op.',
    steps: [
      ...opensFast('n1', 10, ['n2', 'n3'], ['n2', 'n3', 'n4']),
      recovers(30, 'n1', 1),
      passes({ kind: 'phase1a-instance', round: { number: 1 } }),
      holds(110, { kind: 'phase1b-instance', to: 'n1' }),
      begins(50, 'n1', 'fast'),
      writes(80, 'n2', 'x'),
      proposes('n2', ['n3', 'n4'], 'x'),
      recovers(100, 'n1', 1),
      passes({ kind: 'phase2a', from: 'n1', to: 'n3' }),
      passes({ kind: 'phase2b', from: 'n3', to: 'n1', round: { step: 2 } }),
    ],
  },
];

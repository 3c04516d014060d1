import { finishes, leads, n1ProposesX, opensFast, proposesY, xIsChosen } from './openings.ts';
import {
  any,
  begins,
  crashes,
  type Directed,
  enableTimeouts,
  holds,
  passes,
  phase1,
  phase2,
  proposes,
  repeats,
  writes,
} from './schedule.ts';

/** Owners are chosen so that rounds are ordered by the names of their owners: (1, n1) is below (1, n2). */
export const acceptorSchedules: readonly Directed[] = [
  {
    mutant: 'forgetful-promise',
    because:
      'n3 promises the round of n2, but loses the promise in a crash. So it votes for x when a late 2a of the lower round of n1 arrives. First x and then y are chosen in instance 1.',
    steps: [
      ...n1ProposesX(['n3']),
      holds(60, { kind: 'phase2a', from: 'n1', to: 'n3' }),
      phase2('n1', ['n3']),
      ...leads('n2', 30, ['n3']),
      // n2 sends its 1a after its own sync, at 31 ms. n3 receives it at 32 ms, and its promise is on disk only at 33
      // ms.
      crashes(32.5, ['n3'], 10),
      writes(50, 'n2', 'y'),
      holds(80, { kind: 'phase2a', from: 'n2', to: 'n3' }),
      phase2('n2', ['n3']),
    ],
  },
  {
    mutant: 'unsynced-vote',
    because:
      'n2 sends its vote for x and loses it in a crash. x was acknowledged, but the next leader gets reports from n2 and n3 only and finds no vote for x.',
    steps: [...xIsChosen, crashes(21.5, ['n2'], 10), ...proposesY('n3', [50, 60], ['n2'])],
  },
  {
    mutant: 'torn-vote',
    because:
      'n1 voted for x in round 1. It crashes while it writes its vote for y in round 2, and restarts with a vote for x in round 2. The next leader sees x and y in the same round and picks x, although y was chosen.',
    steps: [
      ...n1ProposesX(['n2']),
      ...proposesY('n2', [30, 40], ['n3'], ['n1', 'n3']),
      // The 2a arrives at 41 ms, and its two records are on disk at 42 ms. 60 % of the write contains the first record.
      crashes(41.5, ['n1'], 10, 0.6),
      ...finishes('n3', 70, ['n1']),
    ],
  },
  {
    mutant: 'stale-accept',
    because:
      'n3 has promised the round of n2, but still votes in the lower round of n1. x is chosen there, and then n2, which cannot know it, gets y chosen.',
    steps: [
      ...n1ProposesX(['n3']),
      holds(60, { kind: 'phase2a', from: 'n1', to: 'n3' }),
      phase2('n1', ['n3']),
      ...proposesY('n2', [30, 70], ['n3']),
    ],
  },
  {
    mutant: 'vote-is-no-promise',
    because:
      'n3 votes for y in the round of n2, where y is chosen, and then for x in the lower round of n1. The next leader gets reports from n1 and n3, sees only x, and x is chosen too.',
    steps: [
      ...n1ProposesX(['n2'], 1),
      holds(80, { kind: 'phase2a', from: 'n1', to: 'n3' }),
      ...proposesY('n2', [30, 40], ['n4'], ['n3', 'n4']),
      // The second round of n1 would be below that of n2.
      begins(95, 'n1'),
      begins(100, 'n1'),
      phase1('n1', ['n3'], 3),
      phase2('n1', ['n3', 'n4'], 3),
    ],
  },
  {
    mutant: 'promise-reported-as-vote',
    because:
      'n1 voted for x in round 1 and promised round 3. It reports x as a vote in round 3, so x replaces y, which was chosen in round 2.',
    steps: [
      ...n1ProposesX(['n2']),
      ...leads('n2', 30, ['n3'], 2),
      writes(40, 'n2', 'y'),
      phase2('n2', ['n3'], 2),
      passes({ kind: 'phase1a', from: 'n2', to: 'n1', round: { number: 3 } }),
      begins(60, 'n2'),
      ...finishes('n3', 80, ['n1']),
    ],
  },
  {
    mutant: 'double-vote',
    because:
      'In one instance of a fast round all three nodes vote for x, and then for y. n2 learns y, and n1, which receives the first votes later, learns x.',
    steps: [
      ...opensFast('n1', 10, ['n2'], ['n2', 'n3']),
      writes(30, 'n1', 'x'),
      passes({ kind: 'propose', from: 'n1', writes: 1 }),
      holds(60, { kind: 'phase2b', to: 'n1', writes: 1 }),
      writes(40, 'n2', 'y'),
      passes({ kind: 'propose', from: 'n2', writes: 2 }),
      passes({ kind: 'phase2b', to: 'n2', writes: 2 }),
    ],
  },
  {
    mutant: 'omits-chosen',
    because:
      'n1 and n2 choose x, and n2 knows it, but leaves it out of its report to n3. n3 gets y chosen in the same instance.',
    steps: [...xIsChosen, passes({ kind: 'chosen', from: 'n1', to: 'n2' }), ...proposesY('n3', [40, 60], ['n2'])],
  },
  {
    mutant: 'ghost-any',
    because:
      'No coordinator has sent ANY. n2 leads round 2 and gets x chosen in instance 1 with its own vote. n1 and n3 do not know it and vote for y in the same instance, as in a fast round.',
    steps: [
      ...leads('n1', 10, ['n2', 'n3']),
      writes(20, 'n2', 'x'),
      ...leads('n2', 40, ['n1', 'n3']),
      writes(60, 'n3', 'y'),
      proposes('n3', ['n1'], 'y'),
    ],
  },
  {
    mutant: 'forgotten-instance-promise',
    because:
      'n3 promises not to vote in the fast round of instance 1 any more, and forgets the promise in a crash. The recovery chooses y, and then a late proposal gets x chosen in the fast round.',
    steps: [
      phase1('n1', ['n2', 'n3']),
      repeats(150, { kind: 'any', from: 'n1', to: 'n3', nth: 1 }),
      any('n1', ['n2']),
      begins(10, 'n1', 'fast'),
      writes(30, 'n1', 'y', { client: 1 }),
      writes(40, 'n2', 'x', { client: 2 }),
      holds(190, { kind: 'propose', from: 'n2', to: 'n3' }),
      passes({ kind: 'phase2b', from: 'n2', to: 'n1', round: { step: 1 } }),
      enableTimeouts(50, 'n1'),
      passes({ kind: 'phase1a-instance', from: 'n1' }),
      passes({ kind: 'phase1b-instance', to: 'n1' }),
      crashes(130, ['n3'], 10),
      passes({ kind: 'phase2b', from: 'n3', to: 'n2', round: { step: 1 } }),
    ],
  },
];

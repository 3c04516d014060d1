import { finishes, leads, n1ProposesX, opensFast, proposesY } from './openings.ts';
import {
  begins,
  changesQuorums,
  crashes,
  type Directed,
  passes,
  phase1,
  phase2,
  proposes,
  type Step,
  writes,
} from './schedule.ts';

/**
 * n3 decides alone. It changes the quorums from 3/3/1 to 3/2/2, which the others learn, and then chooses x in instance 2,
 * which they do not learn.
 */
const xAfterChange: readonly Step[] = [
  ...leads('n3', 10, ['n1', 'n2']),
  changesQuorums(20, 'n3', 2, 2),
  passes({ kind: 'chosen', from: 'n3', untilMs: 29 }),
  writes(30, 'n3', 'x'),
];

/** Changes of the quorums, first rounds without an election, and votes in reports. */
export const changeSchedules: readonly Directed[] = [
  {
    mutant: 'revision-b-reversed',
    because:
      'The quorums change from 3/3/1 to 3/2/2, and n3 still chooses x alone with the old ones. Every new phase-2 quorum intersects the old phase-1 quorum, so n2 asks only a new quorum, n1 and n2, which knows nothing of x.',
    steps: [...xAfterChange, ...finishes('n2', 50, ['n1']), writes(70, 'n2', 'y')],
  },
  {
    mutant: 'new-sizes-at-once',
    because:
      'The quorums change from 3/3/1 to 3/2/2, and n3 still chooses x alone with the old ones. n1 asks only a new quorum, n1 and n2, which knows nothing of x.',
    steps: [...xAfterChange, ...finishes('n1', 50, ['n2']), writes(70, 'n1', 'y')],
  },
  {
    mutant: 'setting-below-number',
    because:
      'The quorums change from 3/1/3 to 3/2/2, and n2 and n3 choose x with the new ones. n1 has not heard of the change, begins a higher round with the old quorums, and asks nobody.',
    steps: [
      begins(10, 'n2'),
      phase2('n2', ['n1', 'n3'], 16),
      changesQuorums(20, 'n2', 2, 2),
      passes({ kind: 'chosen', from: 'n2', to: 'n3', untilMs: 39 }),
      phase1('n2', ['n3'], 33),
      phase2('n2', ['n3'], 33),
      begins(40, 'n2'),
      writes(60, 'n2', 'x'),
      // its third round is above that of n2
      ...[80, 84, 88].map((atMs) => begins(atMs, 'n1')),
      phase2('n1', ['n2', 'n3']),
      writes(100, 'n1', 'y'),
      writes(110, 'n1', 'z'),
    ],
  },
  {
    mutant: 'settled-by-hearsay',
    because:
      'n3 chooses x in instance 2, leads with new quorums, and declares the old ones obsolete in instance 3. n1 hears of instance 3 alone. It asks only a new quorum, which knows nothing of x.',
    steps: [
      ...xAfterChange,
      begins(50, 'n3'),
      passes({ kind: 'phase2a', from: 'n3', instance: 3 }),
      passes({ kind: 'phase2b', to: 'n3', instance: 3 }),
      passes({ kind: 'chosen', from: 'n3', to: 'n1', fromMs: 51 }),
      ...finishes('n1', 80, ['n2']),
    ],
  },
  {
    mutant: 'everybodys-first-round-is-free',
    because: 'n1 and n2 choose x. n3 leads without asking, and n2 and n3 choose y in the same instance.',
    steps: [begins(10, 'n1'), writes(20, 'n1', 'x'), phase2('n1', ['n2']), ...proposesY('n3', [40, 50], [], ['n2'])],
  },
  {
    mutant: 'free-round-again',
    because:
      'n1 leads without asking, and n1 and n2 choose x. After a restart n1 leads without asking again, and n1 and n3 choose y in the same instance.',
    steps: [
      ...n1ProposesX([]),
      phase2('n1', ['n2'], 1),
      crashes(23.5, ['n1'], 10),
      begins(60, 'n1'),
      writes(80, 'n1', 'y'),
      phase2('n1', ['n3'], 2),
    ],
  },
  {
    mutant: 'reports-counted-over-rounds',
    because:
      'In the fast round n2 votes for x and n3 for y. n1 proposes x again and gets only its own vote. n3 leads next and gets y chosen, but first adds a late report of n1 to that of n2, takes x for chosen, and answers the client.',
    steps: [
      ...opensFast('n1', 10, ['n2'], ['n2', 'n3']),
      writes(30, 'n2', 'x', { client: 2, retry: { afterMs: 70, node: 'n3' } }),
      writes(40, 'n3', 'y', { client: 1 }),
      begins(60, 'n1'),
      crashes(70, ['n2'], 10),
      phase1('n3', ['n2']),
      passes({ kind: 'phase1a', from: 'n3', to: 'n1' }),
      { messages: [{ match: { kind: 'phase1b', from: 'n1', to: 'n3' }, action: { kind: 'hold', untilMs: 110 } }] },
      // a second round, above that of n1
      begins(85, 'n3'),
      begins(90, 'n3'),
      passes({ kind: 'phase2a', from: 'n3', instance: 1 }),
      crashes(110.5, ['n3'], 10),
      begins(140, 'n1'),
      phase2('n1', ['n2'], 3),
    ],
  },
  {
    mutant: 'fast-reports-by-classic-size',
    because:
      'In the fast round n1 and n2 vote for x and n3 for y. n2 leads next, takes the two votes for a decision, and tells its client. n3 sees only one of them, and proposes y.',
    steps: [
      ...opensFast('n1', 10, ['n2'], ['n2', 'n3']),
      writes(30, 'n2', 'x', { client: 2 }),
      proposes('n2', ['n1'], 'x'),
      writes(40, 'n3', 'y', { client: 1 }),
      ...leads('n2', 60, ['n1']),
      // a second round, above that of n2
      begins(80, 'n3'),
      ...finishes('n3', 90, ['n1']),
    ],
  },
];

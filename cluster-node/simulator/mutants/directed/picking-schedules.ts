import { finishes, leads, n1ProposesX, opensFast, proposesY, xIsChosen } from './openings.ts';
import { begins, type Directed, phase1, phase2, proposes, recovers, type Step, writes } from './schedule.ts';

/**
 * n1 and n2 choose x in the round of n1, and the write is acknowledged. Then n3 begins a round and gets a report from
 * n2.
 */
const chosenByTwo: readonly Step[] = [...xIsChosen, ...finishes('n3', 40, ['n2'])];

/**
 * In the fast round of n1, the nodes n1, n2 and n3 choose x, and the write is acknowledged. n4 votes for y and begins a
 * round with reports from n2 and n3.
 */
const fastChoice: readonly Step[] = [
  ...opensFast('n1', 10, ['n2', 'n3'], ['n2', 'n3', 'n4']),
  writes(30, 'n1', 'x'),
  proposes('n1', ['n2', 'n3'], 'x'),
  writes(40, 'n4', 'y'),
  ...finishes('n4', 60, ['n2', 'n3']),
];

/** Only n1 votes for x in its round. In the round of n2, the nodes n2 and n3 choose y, and y is acknowledged. */
const outdone: readonly Step[] = [...n1ProposesX(['n2'], 1), ...proposesY('n2', [30, 40], ['n3'])];

export const pickingSchedules: readonly Directed[] = [
  {
    mutant: 'highest-round-without-o4',
    because:
      'n1 to n3 choose x in a fast round. The next leader sees two votes for x and one for y in the highest round and picks y, which cannot have been chosen.',
    steps: fastChoice,
  },
  {
    mutant: 'o4-needs-visible-quorum',
    because:
      'n1 to n3 choose x in a fast round. The next leader sees only two of these votes, concludes that x was not chosen, and proposes a no-op.',
    steps: fastChoice,
  },
  {
    mutant: 'no-k2a',
    because:
      'n1, n2 and n3 choose x in the round of n1. n4 proposes it again in its round and gets only its own vote. n3 leads next, sees that this vote alone chose nothing, and ignores all votes.',
    steps: [
      ...n1ProposesX(['n2', 'n3']),
      phase2('n1', ['n2', 'n3']),
      ...leads('n4', 70, ['n2', 'n3']),
      ...finishes('n3', 100, ['n2', 'n4']),
    ],
  },
  {
    mutant: 'one-empty-report-frees',
    because:
      'n1 and n2 choose x. n2 reports its vote to n3, but n3 has not voted itself and concludes that nothing was chosen.',
    steps: chosenByTwo,
  },
  {
    mutant: 'own-value-first',
    because: 'n1 and n2 choose x. n3 gets the vote of n2 in a report, but proposes a no-op.',
    steps: chosenByTwo,
  },
  {
    mutant: 'lowest-round-first',
    because:
      'x has one vote in round 1, and y is chosen in round 2. The third leader picks x, because its round is lower.',
    steps: [...outdone, ...leads('n3', 60, ['n1']), phase2('n3', ['n1'])],
  },
  {
    mutant: 'first-report-wins',
    because:
      'x has one vote in round 1, and y is chosen in round 2. n1 leads again and picks x, because its own report comes first.',
    steps: [...outdone, begins(60, 'n1'), begins(65, 'n1'), phase1('n1', ['n3'], 3), phase2('n1', ['n3'], 3)],
  },
  {
    mutant: 'revision-c-on-fast-round',
    because:
      'n2 and n3 choose x in a fast round, and n1 votes for y. n1 recovers the instance in the next round. It takes its own vote for the only value of the fast round, and gets y chosen.',
    steps: [
      ...opensFast('n1', 10, ['n2', 'n3'], ['n2', 'n3']),
      writes(30, 'n1', 'y'),
      writes(40, 'n2', 'x'),
      proposes('n2', ['n3'], 'x'),
      recovers(50, 'n1', 1),
    ],
  },
  {
    mutant: 'most-frequent-vote',
    because:
      'n1 has weight 2, n2 and n3 have weight 1. n1 and n2 choose x. n3 sees the vote of n1 for x and its own vote for y, ignores the weights, and picks y.',
    steps: [
      ...opensFast('n1', 10, ['n2'], ['n2', 'n3']),
      writes(30, 'n2', 'x'),
      proposes('n2', ['n1'], 'x'),
      writes(40, 'n3', 'y'),
      ...finishes('n3', 60, ['n1']),
    ],
  },
];

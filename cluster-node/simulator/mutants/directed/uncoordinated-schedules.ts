import { finishes, opensFast, twoForXOneForY } from './openings.ts';
import { type Directed, holds, passes, proposes, recovers, type Step, writes } from './schedule.ts';

/** Lets votes in `step` pass between nodes. */
function hears(to: string, from: string, step: 1 | 2 | 3): Step {
  return passes({ kind: 'phase2b', from, to, round: { step } });
}

const protocol = { recovery: 'uncoordinated' } as const;

/** Collisions that the acceptors recover themselves. */
export const uncoordinatedSchedules: readonly Directed[] = [
  {
    mutant: 'step-2-counted-classic',
    because:
      'In the fast round n1 and n2 vote for x and n3 for y. n1 and n2 hear of all votes and vote for x in step 2, which n1 takes for a decision. n3 has heard of one vote for each and votes for y there. The next leader, n3, sees one vote for each in step 2, and picks y.',
    protocol,
    steps: [
      ...twoForXOneForY,
      hears('n2', 'n1', 1),
      hears('n3', 'n1', 1),
      holds(60, { kind: 'phase2b', from: 'n3', to: 'n1', round: { step: 1 } }),
      holds(60, { kind: 'phase2b', from: 'n3', to: 'n2', round: { step: 1 } }),
      hears('n1', 'n2', 2),
      ...finishes('n3', 80, ['n2']),
    ],
  },
  {
    mutant: 'step-1-vote-reported-for-step-3',
    because:
      'In the fast round n2 and n3 vote for x, n1 and n4 for y. n1 hears of all votes but that of n3, and picks y for step 3. n2, n3 and n4 have chosen x in step 2 by then.',
    protocol,
    steps: [
      ...opensFast('n1', 10, ['n2', 'n3'], ['n2', 'n3', 'n4']),
      writes(30, 'n2', 'x', { client: 2 }),
      proposes('n2', ['n3'], 'x'),
      // with one key, a read shows the order in which a node executed both
      writes(30, 'n4', 'y', { client: 1, key: 'x' }),
      proposes('n4', ['n1'], 'y'),
      hears('n1', 'n2', 1),
      hears('n1', 'n4', 1),
      ...['n2', 'n3', 'n4'].flatMap((to) => [
        passes({ kind: 'phase2b', to, round: { step: 1 } }),
        passes({ kind: 'phase2b', to, round: { step: 2 } }),
      ]),
      recovers(60, 'n1', 1),
      passes({ kind: 'phase2a', from: 'n1', to: 'n4' }),
      hears('n1', 'n4', 3),
    ],
  },
];

import { finishes, n1ProposesX, proposesY, twoForXOneForY, xIsChosen } from './openings.ts';
import { begins, type Directed, phase2, type Step, writes } from './schedule.ts';

/**
 * In a fast round x gets two votes and y gets one. Then n3, which voted for y, begins a round and gets a report from
 * n2.
 */
const twoAgainstOne: readonly Step[] = [...twoForXOneForY, ...finishes('n3', 60, ['n2'])];

export const quorumSchedules: readonly Directed[] = [
  {
    mutant: 'phase1-too-small',
    because: 'x is chosen by n1 and n2; n3 leads with only its own report and gets y chosen in the same instance.',
    steps: [...xIsChosen, begins(40, 'n3'), writes(60, 'n3', 'y'), phase2('n3', ['n2'])],
  },
  {
    mutant: 'classic-too-small',
    because: 'n1 treats its own vote for x as a quorum. n2 and n3 do not know about x and choose y.',
    steps: [...n1ProposesX(['n2']), ...proposesY('n2', [40, 60], ['n3'])],
  },
  {
    mutant: 'fast-too-small',
    because:
      'n1 treats two votes for x in a fast round as a quorum. The next leader sees one vote for x and one for y. Each may have a second vote, and the leader picks y.',
    steps: twoAgainstOne,
  },
  {
    mutant: 'fast-counted-as-classic',
    because:
      'n1 treats two votes for x in a fast round as a quorum, as in a classic round. The next leader sees one vote for x and one for y, concludes that neither was chosen, and picks y.',
    steps: twoAgainstOne,
  },
  {
    mutant: 'heads-for-weights',
    because:
      'n1 has weight 2 and chooses x alone. n2 and n3 together have the same weight, but are counted as two nodes and so as a phase-1 quorum. They choose y.',
    steps: [...n1ProposesX(['n2']), ...proposesY('n3', [40, 60], ['n2'])],
  },
  {
    mutant: 'live-majority',
    because:
      'n1 reaches no other node and counts as a majority of the nodes that it reaches. n2 and n3 are another majority.',
    steps: [begins(10, 'n1'), writes(20, 'n1', 'x'), ...proposesY('n2', [40, 60], ['n3'])],
  },
];

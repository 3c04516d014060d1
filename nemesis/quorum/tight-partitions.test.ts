import { expect, test } from 'vitest';
import { cardinalityFamily } from '#quorums';
import { NamedQuorums } from './named-quorums.ts';
import { cutOff } from './quorum-cuts.ts';
import { quorumStages } from './quorum-stages.ts';
import type { QuorumChoice } from './quorum-variant.ts';

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];

function stagesOf(choice: QuorumChoice, phase1: number, classic: number, losesData = false) {
  const quorums = new NamedQuorums(nodes, cardinalityFamily({ nodes: 5, phase1, classic, fast: null }));
  return quorumStages(choice, quorums, { leader: 'n1', order: nodes, hidesRounds: true, losesData }) ?? [];
}

test.each([
  [4, ['n2', 'n3', 'n4', 'n5']],
  [2, ['n3', 'n4']], // unsafe: it has none of the voters
])('the leader and one voter decide, and then %d others have to elect a leader', (phase1, reporters) => {
  const cutting = (members: readonly string[]) => [{ kind: 'partition', grudge: cutOff(nodes, members) }];
  expect(stagesOf({ variant: 'tight-classic' }, phase1, 2)).toMatchObject([
    { faults: cutting(['n1', 'n5']) },
    { faults: cutting(reporters), untilLedBy: reporters },
    { faults: cutting(reporters), forMs: null },
  ]);
});

test('a bridge cuts links of the leader, because followers may never talk to each other', () => {
  const [stage] = stagesOf({ variant: 'bridge' }, 4, 2);
  expect(stage?.faults).toMatchObject([{ grudge: { n1: ['n2', 'n3', 'n4'] } }]);
});

test('nodes that would lose their data are paused instead of killed', () => {
  const crash = { variant: 'crash', path: 'classic', excess: 0, withLeader: false } as const;
  const kinds = [false, true].map((losesData) => stagesOf(crash, 4, 2, losesData)[0]?.faults[0]?.kind);
  expect(kinds).toEqual(['kill', 'pause']);
});

import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { withFrontNodes } from '#quorums';
import { cardinalityQuorums, type Sizes } from '../testing/cardinality-quorums.ts';
import { classicRoles } from './contested-stages.ts';
import { NamedQuorums } from './named-quorums.ts';
import { quorumDeck } from './quorum-deck.ts';
import { quorumStages } from './quorum-stages.ts';
import { quorumVariants } from './quorum-variant.ts';

const proposers = ['p1', 'p2'];
const nodes = [...proposers, 'n1', 'n2', 'n3', 'n4', 'n5'];
const quorumsOf = (sizes: Sizes): NamedQuorums => new NamedQuorums(nodes, withFrontNodes(cardinalityQuorums(sizes), 2));
const settings: readonly Sizes[] = [
  [5, 3, 3, null],
  [5, 4, 2, null],
  [5, 3, 3, 4],
];

test.each(settings.map((sizes) => ({ sizes })))(
  'no stage waits for an acceptor to serve clients or to lead: %j',
  ({ sizes }) => {
    const [quorums, rng, traits] = [quorumsOf(sizes), seededRng(1), { hidesRounds: true }];
    const deck = quorumDeck(quorumVariants, quorums, rng, traits);
    const stages = Array.from({ length: 80 }, () => deck?.deal() ?? expect.unreachable()).flatMap(
      (choice) => quorumStages(choice, quorums, { leader: 'p2', order: rng.shuffled(nodes), ...traits }) ?? [],
    );
    const asked = stages
      .flatMap(({ clientsAt, untilLedBy }) => [clientsAt ?? [], untilLedBy ?? []])
      .filter(({ length }) => length > 0);
    expect(asked.length).toBeGreaterThan(20);
    expect(asked.filter((some) => !some.some((node) => proposers.includes(node)))).toEqual([]);
  },
);

test('in a contested pick, the other proposer takes over, and the first one then hears both values', () => {
  const roles = classicRoles('older', quorumsOf([5, 3, 3, null]), { leader: 'p1', order: nodes.toReversed() });
  expect(roles).toMatchObject({ next: 'p2', minority: ['p1', 'n5', 'n4'], witnesses: [expect.stringMatching(/^n/)] });
});

test('one crash too many takes an acceptor, not the last proposer', () => {
  const choice = { variant: 'crash', path: 'classic', withLeader: true, excess: 1 } as const;
  const [stage] = quorumStages(choice, quorumsOf([5, 4, 2, null]), { leader: 'p1', order: nodes }) ?? [];
  expect(stage?.faults).toEqual([{ kind: 'kill', nodes: ['p1', 'n1', 'n2', 'n3', 'n4'] }]);
});

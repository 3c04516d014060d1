import { expect, test } from 'vitest';
import type { FaultStage } from '#interfaces';
import { without } from '../grudge.ts';
import { cardinalityQuorums, namedQuorums, type Sizes } from '../testing/cardinality-quorums.ts';
import { contestedKinds } from './contested-kinds.ts';
import { classicRoles, contestedClassic, contestedFast } from './contested-stages.ts';
import { restartPromised } from './restart-promised-stages.ts';

const five = ['n1', 'n2', 'n3', 'n4', 'n5'];
const moment = { leader: 'n1', order: five };

/** The other nodes whose messages reach `node` in a stage. */
function heardBy(node: string, stage: FaultStage | undefined): readonly string[] {
  const cut = (stage?.faults ?? []).flatMap((fault) => (fault.kind === 'partition' ? (fault.grudge[node] ?? []) : []));
  return without(five, [node, ...cut]);
}

function hitBy(kind: 'pause' | 'kill', stage: FaultStage | undefined): readonly string[] {
  return (stage?.faults ?? []).flatMap((fault) => (fault.kind === kind ? fault.nodes : [])).toSorted();
}

test.each<[Sizes, old: number, chosen: number]>([
  [[3, 2, 2, null], 1, 1],
  [[5, 3, 3, null], 2, 1],
  [[5, 4, 2, null], 1, 1],
  [[5, 2, 4, null], 1, 1],
  [[7, 4, 4, 6], 3, 1],
])('with %j the pick gets %i old and %i chosen votes, and none from the node that knows', (sizes, old, chosen) => {
  const quorums = namedQuorums(sizes);
  const roles = classicRoles('older', quorums, { leader: 'n1', order: quorums.nodes });
  const { reporters = [], minority = [], witnesses = [], voters = [], next = '' } = roles ?? {};
  expect([minority.filter((node) => reporters.includes(node)).length, witnesses.length]).toEqual([old, chosen]);
  expect([quorums.hold('classic', minority), quorums.hold('classic', voters)]).toEqual([false, true]);
  expect([quorums.hold('leader-change', reporters), reporters.includes(next)]).toEqual([true, false]);
});

test('the witness votes after it has stopped hearing the successor, whichever node that is', () => {
  const plans = ['n3', 'n4', 'n5'].map((successor) => {
    const stages = contestedClassic('older', namedQuorums([5, 3, 3, null]), { ...moment, successor }) ?? [];
    const asking = stages.findIndex(({ clientsAt }) => clientsAt?.join() === successor);
    const [witness = ''] = hitBy('pause', stages[asking]);
    expect(heardBy(witness, stages[asking])).toEqual([successor]);
    expect(heardBy(successor, stages[asking + 1])).toContain(witness);
    expect(hitBy('pause', stages[asking + 1])).toEqual([]);
    for (const stage of stages.slice(asking + 1)) expect(without(heardBy(witness, stage), ['n1', 'n2'])).toEqual([]);
    return JSON.stringify(stages.slice(0, 3));
  });
  expect(new Set(plans).size).toBe(1);
});

test('each kind of vote gets to lead the pick', () => {
  const awake = (picker: 'older' | 'newer'): readonly string[] => {
    const stages = contestedClassic(picker, namedQuorums([5, 3, 3, null]), { ...moment, successor: 'n3' });
    return without(['n1', 'n2', 'n5'], hitBy('pause', stages?.at(-3)));
  };
  expect([awake('older'), awake('newer')]).toEqual([['n1'], ['n5']]);
});

test.each(['older', 'newer'] as const)(
  'with a phase-1 quorum that is too small, a third voter sleeps through the pick: %s',
  (picker) => {
    const stages = contestedClassic(picker, namedQuorums([5, 2, 3, null]), { ...moment, successor: 'n3' }) ?? [];
    expect([heardBy('n1', stages.at(-2)), hitBy('pause', stages.at(-2))]).toEqual([['n2', 'n5'], ['n5']]);
    expect([hitBy('pause', stages.at(-3)), hitBy('pause', stages.at(-1))]).toEqual([['n2', 'n5'], []]);
  },
);

test('a fast round splits 4 to 1, and two of the four report with the fifth', () => {
  const [, split, ...later] = contestedFast('older', namedQuorums([5, 3, 3, 4]), moment) ?? [];
  expect(split?.clientsAt).toEqual(['n3', 'n2']);
  expect(five.map((node) => heardBy(node, split).join())).toEqual(['n3,n4,n5', '', 'n1,n4,n5', 'n3', 'n3']);
  for (const stage of later) expect(heardBy('n2', stage)).toEqual(['n4', 'n5']);
});

test('a leader that every phase-1 quorum needs hears no vote of the fast quorum, and is restarted', () => {
  const [, split, last] = contestedFast('older', namedQuorums([5, 5, 3, 3]), moment) ?? [];
  expect([heardBy('n1', split), hitBy('kill', last)]).toEqual([['n2'], ['n1']]);
});

test.each<[Sizes, string]>([
  [[3, 2, 2, null], 'ofRounds'],
  [[5, 3, 3, null], 'ofRounds,olderInMajority'],
  [[5, 3, 3, 4], 'ofRounds,olderInMajority,splitVotes'],
  [[5, 3, 3, 5], 'ofRounds,olderInMajority'],
  [[5, 5, 3, 3], 'splitVotes'],
  [[5, 5, 1, null], ''],
  [[5, 1, 5, null], ''],
])('%j allow these contested picks: %s', (sizes, wanted) => {
  const kinds = Object.entries(contestedKinds(namedQuorums(sizes).nodes, cardinalityQuorums(sizes)));
  expect(kinds.flatMap(([kind, isPossible]) => (isPossible ? kind : [])).join()).toBe(wanted);
});

test('a witness promises, restarts before any client asks it to vote, and then hears only the old side', () => {
  const stages = restartPromised(namedQuorums([5, 3, 3, null]), moment) ?? [];
  const down = stages.findIndex((stage) => hitBy('kill', stage).length > 0);
  const [witness = ''] = hitBy('kill', stages[down]);
  expect(stages.slice(0, down).flatMap(({ clientsAt }) => clientsAt)).toEqual([]);
  expect([heardBy(witness, stages[down - 1]), heardBy(witness, stages[down + 2])]).toEqual([
    ['n2', 'n3'],
    ['n1', 'n4'],
  ]);
  expect(restartPromised(namedQuorums([5, 3, 3, null]), { ...moment, losesData: true })).toBeNull();
});

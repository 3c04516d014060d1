import { expect, test } from 'vitest';
import type { CheckedClaim } from './claim.ts';
import { claimFacts } from './claim-facts.ts';
import { claimedRun } from './claimed-run.ts';
import type { ContestedPicks } from './contested-picks.ts';

/** One claim of each of these nodes. */
type Step = readonly [nodes: string, claim: object];

const vote = (nodes: string, round: number, value: string, kind = 'classic'): Step => [
  nodes,
  { event: 'vote', instance: 1, round, value, kind },
];
const promise = (nodes: string, round: number): Step => [nodes, { event: 'promise', round }];

/** With N=5 L=3 R=3 F=4. */
function factsOf(...steps: readonly Step[]): ReturnType<typeof claimFacts> {
  const nodes = ['1', '2', '3', '4', '5'].map((number) => ({
    node: `n${number}`,
    mayLack: 'nothing' as const,
    claims: [promise('12345', 1), ...steps]
      .filter(([who]) => who.includes(number))
      .map(([, claim], line) => ({ ...claim, line }) as CheckedClaim),
  }));
  const run = claimedRun(nodes, [{ kind: 'cardinality', nodes: 5, phase1: 3, classic: 3, fast: 4 }]);
  return claimFacts(run);
}

const picksOf = (...steps: readonly Step[]): ContestedPicks => factsOf(...steps).contestedPicks;

const overwritten = [vote('12', 1, 'old'), promise('345', 2), vote('345', 2, 'new')];
const pickBy = (nodes: string): readonly Step[] => [promise(nodes, 3), vote(nodes, 3, 'new')];
const split = [vote('1234', 1, 'new', 'fast'), vote('5', 1, 'old', 'fast')];
const election: Step = ['1', { event: 'election', round: 3, voters: ['n1', 'n2', 'n3'] }];
const learned: Step = ['3', { event: 'choice', instance: 1, value: 'new' }];
const counted: Step = ['3', { event: 'choice', instance: 1, round: 2, value: 'new', voters: ['n3', 'n4', 'n5'] }];

test.each<[string, readonly Step[], readonly number[]]>([
  ['two old votes and a chosen one', [...overwritten, ...pickBy('123')], [1, 1, 0]],
  ['one old vote and two chosen ones', [...overwritten, ...pickBy('134')], [1, 0, 0]],
  ['only chosen votes', [...overwritten, ...pickBy('345')], [0, 0, 0]],
  ['an old vote that its node has replaced', [...overwritten, vote('12', 2, 'new'), ...pickBy('123')], [0, 0, 0]],
  [
    'different votes of which none is chosen',
    [vote('12', 1, 'old'), vote('34', 2, 'new'), ...pickBy('123')],
    [0, 0, 0],
  ],
  ['promises that nobody follows up', [...overwritten, promise('123', 3)], [0, 0, 0]],
  ['more promises than a quorum', [...overwritten, ...pickBy('12345')], [0, 0, 0]],
  ['more promises, and an election that names the quorum', [...overwritten, election, ...pickBy('12345')], [1, 1, 0]],
  ['a reporter that has learned the result', [...overwritten, learned, ...pickBy('123')], [0, 0, 0]],
  ['a reporter that has counted the votes', [...overwritten, counted, ...pickBy('123')], [0, 0, 0]],
  ['a reporter that learns the result later', [...overwritten, ...pickBy('123'), learned], [1, 1, 0]],
  ['split votes at the limit', [...split, ...pickBy('345')], [0, 0, 1]],
  ['split votes without the dissenter', [...split, ...pickBy('234')], [0, 0, 0]],
  [
    'split votes that chose nothing',
    [vote('234', 1, 'new', 'fast'), vote('5', 1, 'old', 'fast'), ...pickBy('345')],
    [0, 0, 0],
  ],
])('%s', (_, steps, counts) => {
  const { ofRounds, olderInMajority, splitVotes } = picksOf(...steps);
  expect([ofRounds, olderInMajority, splitVotes]).toEqual(counts);
});

const countedBy = (nodes: string): Step => [nodes, { ...counted[1], round: 3 }];

test.each<[string, readonly Step[], readonly number[]]>([
  ['an election', [...overwritten, election, ...pickBy('123')], [1, 0, 0]],
  ['the only learner', [...overwritten, ...pickBy('123'), countedBy('3')], [0, 1, 0]],
  ['the only learner of split votes', [...split, ...pickBy('345'), countedBy('5')], [0, 0, 1]],
  ['nothing, if several nodes count votes', [...overwritten, ...pickBy('123'), countedBy('13')], [0, 0, 0]],
])('the order of the votes follows from %s', (_, steps, counts) => {
  const { olderFirst, chosenFirst, dissentFirst } = picksOf(...steps);
  expect([olderFirst, chosenFirst, dissentFirst]).toEqual(counts);
});

const elected = (round: number, more: object = {}): Step => ['1', { ...election[1], round, ...more }];
const promisedByAll = [...overwritten, promise('12345', 4)];
const collision = [promise('12345', 4), elected(4), vote('1345', 4, 'new', 'fast'), vote('2', 4, 'old', 'fast')];

test.each<[string, readonly Step[], number]>([
  ['names the round of its promises', [...promisedByAll, elected(4), vote('123', 5, 'new')], 1],
  ['names the round of its votes', [...promisedByAll, elected(5), vote('123', 5, 'new')], 1],
  ['is not logged', [...overwritten, promise('123', 4), vote('123', 5, 'new')], 1],
  ['ends at the next promise', [...promisedByAll, elected(4), promise('12345', 6), vote('123', 7, 'new')], 0],
  ['has a reporter that learns later', [...promisedByAll, elected(4), learned, vote('123', 5, 'new')], 1],
  ['has a reporter that knew', [...overwritten, learned, promise('123', 4), elected(4), vote('123', 5, 'new')], 0],
  ['does not name the reporters of a recovery', [...collision, vote('123', 5, 'new')], 0],
  ['is that of a recovery', [...collision, elected(5, { instance: 1 }), vote('123', 5, 'new')], 1],
  ['recovers another instance', [...collision, elected(5, { instance: 2 }), vote('123', 5, 'new')], 0],
])('an election that %s', (_, steps, count) => {
  const { contestedPicks, claims } = factsOf(...steps);
  expect([contestedPicks.ofRounds + contestedPicks.splitVotes, claims.misfit]).toEqual([count, undefined]);
});

test('a promise prepares the votes of the next round', () => {
  expect(factsOf(promise('123', 4), vote('123', 5, 'new')).claims).toMatchObject({ ballots: 1, preparations: 1 });
});

test.each<[readonly Step[], string]>([
  [
    [promise('123', 8), elected(4), vote('123', 9, 'new')],
    'the elections of n1 count rounds in another way than its promises: line 2 has {"event":"promise","round":8}, but line 3 has {"event":"election","round":4,',
  ],
  [
    [promise('123', 4), vote('123', 9, 'new'), promise('123', 5)],
    'the votes of n1 count rounds in another way than its promises: line 3 has {"event":"vote","instance":1,"round":9,"value":"…","kind":"classic"}, but line 4 has {"event":"promise","round":5}',
  ],
])('claims that do not fit show two lines, and no pick (%#)', (steps, misfit) => {
  const { claims, contestedPicks } = factsOf(...overwritten, ...steps);
  expect(claims.misfit).toContain(misfit);
  expect(contestedPicks.ofRounds).toBe(0);
});

import { expect, inject, test } from 'vitest';
import { parseSetting } from '#quorums';
import { checkedClaim } from '../../definitions/claims/claim.ts';
import { claimFacts } from '../../definitions/claims/claim-facts.ts';
import { claimedRun } from '../../definitions/claims/claimed-run.ts';
import { loggedVerdicts } from '../../definitions/claims/logged-verdicts.ts';
import type { Mistake, Protocol } from './testing/model-paxos.ts';
import { type Play, playScenes } from './testing/play-scenes.ts';

async function verdictOf(play: Omit<Play, 'count'>): Promise<string> {
  return (await playScenes({ ...play, count: 5000 })).verdict;
}

const mistakes: readonly Mistake[] = [
  'picks its own value',
  'picks the first value',
  'picks the last value',
  'picks the lowest value',
  'picks the commonest value',
  'is one promise short',
  'is one vote short',
  'counts a repeated answer',
  'counts an old answer',
  'counts a promise as a vote',
  'votes below a promise',
  'lowers its promise',
  'compares with its vote, not its promise',
  'shares rounds with other nodes',
  'forgets promises',
  'forgets votes',
];

const stores: readonly Omit<Play, 'count' | 'mistake'>[] = [
  { protocol: 'register', setting: '5/4/2', hasCas: false, transport: 'udp' },
  { protocol: 'register', setting: '3/2/2', frontNodes: 2 },
  { protocol: 'log', setting: '3/2/2', hasCas: false, seed: 2 },
];

for (const store of stores) {
  const name = JSON.stringify(store);
  test.each(mistakes)(`clients convict ${name} if it %s`, async (mistake) => {
    expect(await verdictOf({ ...store, mistake })).toBe('invalid');
  });

  test(`a correct ${name} passes`, async () => {
    const { verdict, scenes } = await playScenes({ ...store, mistake: null, count: 40 * inject('effort') });
    expect([verdict, scenes.length]).toEqual(['valid', 40 * inject('effort')]);
  });
}

test.each<readonly [Protocol, string, Mistake]>([
  ['register', '5/3/3', 'reads without writing back'],
  ['register', '5/3/3', 'tries a write again'],
  ['register', '5/3/3', 'forgets its rounds'],
  ['register', '3/2/2', 'keeps the old round when it votes for the same value'],
  ['fast', '5/3/3/4', 'picks any value of a fast round'],
  ['fast', '5/3/3/4', 'votes twice in a fast round'],
  ['fast', '5/3/3/4', 'votes again in a fast round after a restart'],
  ['fast', '5/3/3/4', 'is one fast vote short'],
  ['fast', '5/3/3/4', 'is one vote short'],
  ['fast', '5/3/3/4', 'forgets promises'],
  ['window', '5/4/2', 'picks the lowest value'],
  ['window', '5/4/2', 'forgets promises'],
])('clients convict a %s store with %s if it %s', async (protocol, setting, mistake) => {
  expect(await verdictOf({ protocol, setting, mistake })).toBe('invalid');
});

test('a node that forgets only its own votes fails more than one scene in 125', async () => {
  const store = { protocol: 'register', setting: '3/2/2', mistake: 'forgets its own votes' } as const;
  const { scenes } = await playScenes({ ...store, count: 500 * inject('effort'), goesOn: true });
  expect(scenes.filter(({ isViolated }) => isViolated).length).toBeGreaterThan(4 * inject('effort'));
});

test('a request for a vote can overtake the request for a promise, and the scenes end at the wrong answer', async () => {
  const store = { protocol: 'register', setting: '3/2/2', transport: 'udp' } as const;
  const { scenes } = await playScenes({ ...store, mistake: 'votes without a promise for that round', count: 1500 });
  expect(scenes.findIndex(({ isViolated }) => isViolated)).toBe(scenes.length - 1);
});

test.each<readonly [Protocol, string]>([
  ['register', '5/1/4'],
  ['log', '5/3/2'],
  ['window', '5/4/1'],
  ['fast', '5/2/3/4'],
  ['fast', '5/3/2/4'],
  ['fast', '5/3/3/3'],
])('clients convict a correct %s store with the unsafe %s, over datagrams too', async (protocol, setting) => {
  for (const transport of ['tcp', 'udp'] as const)
    expect(await verdictOf({ protocol, setting, transport, mistake: null }), transport).toBe('invalid');
});

test.each([
  ['register', '5/3/3', 'olderInMajority'],
  ['log', '5/3/3', 'olderInMajority'],
  ['window', '5/4/2', 'ofRounds'],
  ['fast', '5/3/3/4', 'olderInMajority'],
  ['fast', '5/3/3/4', 'splitVotes'],
] as const)('the claims of a correct %s store with %s pass, and show %s', async (protocol, setting, kind) => {
  const { verdict, nodes: models } = await playScenes({ protocol, setting, mistake: null, count: 100 });
  // Some stores log no elections.
  for (const events of [/./, /promise|vote|choice/]) {
    const nodes = [...models].map(([node, { claims }]) => ({
      node,
      claims: claims.map((claim, line) => checkedClaim(claim, line)).filter(({ event }) => events.test(event)),
      mayLack: 'nothing' as const,
    }));
    const run = claimedRun(nodes, [{ kind: 'cardinality', ...parseSetting(setting) }]);
    const verdicts = loggedVerdicts(run, nodes).map((named) => named.verdict.kind);
    expect(new Set([verdict, ...verdicts])).toEqual(new Set(['valid']));
    expect(claimFacts(run).contestedPicks[kind], events.source).toBeGreaterThan(0);
  }
});

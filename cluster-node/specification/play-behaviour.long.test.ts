import { beforeAll, expect, test } from 'vitest';
import { mutantNamed, paxosRules, type Rules } from '#cluster-node';
import { type CardinalitySetting, parseSetting } from '#quorums';
import { type Difference, type ModelState, playBehaviour, replicaBehaviours } from './testing/play-behaviour.ts';

let behaviours: readonly Readonly<{ setting: CardinalitySetting; states: readonly ModelState[] }>[] = [];

beforeAll(() => {
  behaviours = ['4/3/2/3', '5/3/3/4', '5/3/3/3', '4/2/3']
    .map(parseSetting)
    .flatMap((setting, seed) => replicaBehaviours(setting, seed, 25).map((states) => ({ setting, states })));
}, 600_000);

function firstDifference(rules: Rules): Difference | null {
  for (const { setting, states } of behaviours) {
    const difference = playBehaviour(states, setting, rules);
    if (difference !== null) return difference;
  }
  return null;
}

test('replicas have the state of the specification after each step of 100 behaviours', () => {
  const cases = new Set<string>();
  const decide: Rules['decide'] = (...parameters) => {
    const pick = paxosRules.decide(...parameters);
    cases.add(pick === 'wait' ? pick : pick.case);
    return pick;
  };
  expect(new Set(behaviours.map(({ states }) => JSON.stringify(states))).size).toBe(100);
  expect(firstDifference({ ...paxosRules, decide })).toBeNull();
  expect(cases).toEqual(new Set(['wait', 'K1', 'K2a', 'K2b', 'K2c', 'broken']));
});

test('the behaviours have every kind of step, and most of them decide', () => {
  const names = new Set(behaviours.flatMap(({ states }) => states.map(({ last }) => last.name)));
  expect([...names].sort().join(' ')).toBe('1a 1b 2a 2b begin-classic begin-fast command crash init propose recover');
  expect(behaviours.filter(({ states }) => states.at(-1)?.state.decided.length !== 0).length).toBeGreaterThan(50);
});

test.each([
  'stale-accept',
  'promise-reported-as-vote',
  'highest-round-without-o4',
  'no-k2a',
  'phase1-too-small',
  'recovery-too-small',
  'round-reused',
  'fast-counted-as-classic',
  'duplicate-vote',
  'amnesia',
])('replicas with the bug %s differ from the specification', (name) => {
  const mutant = mutantNamed(name);
  expect(firstDifference(mutant.rules)).not.toBeNull();
});

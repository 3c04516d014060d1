import { expect, test } from 'vitest';
import { type Staging, stagingOf } from './staged-rules.ts';
import { whyWinsAreSuspect } from './suspect-wins.ts';
import { playedScene, ruleSetting } from './testing/played-scene.ts';

const short = 'lead 5 ok 432+ 43+';
const full = 'lead 5 ok 432+ 432+';
const refused = 'until 5; resume 5 failed 2/; write 1 failed 2+';
const accepted = refused.replace('1 failed', '1 ok');

function staged(...scenes: readonly string[]): Staging {
  return stagingOf(
    scenes.map((one) => playedScene(one, 'n1')),
    ruleSetting('5/4/2').quorums,
    'sim',
  );
}

function times(count: number, scene: string): readonly string[] {
  return Array<string>(count).fill(scene);
}

test('the sentence names the winner and the nodes that answered its last requests', () => {
  expect(whyWinsAreSuspect([staged(full), staged(short)])).toMatch(
    /^n5 became the leader when only n4 and n3 had answered its last requests.*1 of 2 elections/,
  );
});

test.each([
  ['it has no pre-vote', 'lead 5 ok 43+', true],
  ['a receipt splits its pre-vote', 'lead 5 ok 43+ 432/2+ 43+', true],
  ['a receipt splits its vote', 'lead 5 ok 432+ 43+ 432/2+', false],
  ['one response to its vote is late', 'lead 5 ok 432+ 43<2+', false],
  ['its vote began in an earlier step', 'lead 5 open 43; lead 5 ok 2+', false],
  ['it led already', 'lead 5 ok 4/', false],
  ['the nodes talked freely', 'wins 5432 ok 432+ 43', false],
  ['a first entry follows its pre-vote and its vote', 'lead 5 ok 432+ 432+ 4+', false],
])('if %s, the win "%s" is suspect: %s', (_, scene, isSuspect) => {
  expect(whyWinsAreSuspect([staged(scene)]) !== null).toBe(isSuspect);
});

test.each([
  ['three full wins', times(3, full), true],
  ['two full wins', times(2, full), false],
  ['three refusals of the old leader', times(3, refused), true],
  ['two refusals', times(2, refused), false],
  ['three refusals beside two writes', [...times(3, refused), ...times(2, accepted)], false],
  ['failed writes of a leader that had given up', times(3, refused.replace('until 5', 'until 5 unled')), false],
  ['writes that got no response', times(3, refused.replace('2+', '2/')), false],
])('%s explain a short win', (_, scenes, isExplained) => {
  expect(whyWinsAreSuspect([staged(short), staged(...scenes)]) === null).toBe(isExplained);
});

test.each([
  ['a refused vote', 'lead 5 ok 432+', '432/43', true],
  ['a refused pre-vote', full, '432/43', false],
  ['a refusal that may be of a pre-vote', 'alone 5', '432/43', false],
  ['a refused vote after a pre-vote', full, '432+ 432/43', true],
  ['a request that all ignore', 'lead 5 ok 432+', '432/', false],
])('%s counts for the rules of elections', (_, other, waves, counts) => {
  const [ids = []] = staged(`write 1 ok 2+; wins 2543 ok ${waves}; read 2 ok 3+`, other).scenes;
  expect(['phase1-quorum', 'report-votes', 'adopt-value'].map((id) => ids.includes(id))).toEqual([
    counts,
    counts,
    counts,
  ]);
});

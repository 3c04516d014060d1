import { expect, test } from 'vitest';
import type { NamedVerdict } from '#interfaces';
import { namedRules } from './named-rules.ts';
import { ruleCounts, type Staging, stagingOf, whyNoRivals, whyTooLittle } from './staged-rules.ts';
import { playedScene, ruleSetting } from './testing/played-scene.ts';

const rivals = 'elect 12/34; read 1 ok 24+; read 3 ok 42+; read 1 ok 24+';
/** n5 has missed the write and asks n4 and n3, but n3 wins. */
const losesBehind = 'write 1 ok 23+; wins 354 ok 43/4; read 3 ok 45+';
const winsAtOnce = 'lead 2 ok 13+';

function staged(sizes: string, ...scenes: readonly string[]): Staging {
  return stagingOf(
    scenes.map((one) => playedScene(one, 'n1')),
    ruleSetting(sizes).quorums,
    'sim',
  );
}

test.each([
  ['4/2/3', rivals, true],
  ['4/2/3', rivals.replace('12/34', '12/34 failed'), false],
  ['4/2/3', rivals.replace('3 ok', '3 failed'), false],
  ['4/2/3', 'lead 2 ok 3+; read 2 open /; lead 4 ok 3+; read 4 ok 13+', false],
  ['3/2/2', 'lead 2 ok 1+; read 2 open /; lead 3 ok 1+; read 3 ok 1+', true],
])('with %s, "%s" tests unique-rounds: %s', (sizes, scene, isTested) => {
  expect(staged(sizes, scene).scenes.flat().includes('unique-rounds')).toBe(isTested);
});

test('quorums that allow rivals lack evidence without them', () => {
  const setting = ruleSetting('4/2/3', true);
  expect(whyTooLittle([staged('4/2/3', rivals, rivals)], setting)).toContain(
    'only 2 message schedules tested whether two nodes',
  );
  expect(whyNoRivals([staged('4/2/3', rivals, rivals, rivals)], setting)).toBeNull();
  expect(whyNoRivals([], ruleSetting('4/3/2', true))).toBeNull();
});

test.each([
  ['adopt-value', losesBehind, '43/4', '4'],
  ['phase1-quorum', losesBehind, '43/4', '34/4'],
  ['promise-survives-kill', 'lead 2 ok 13+; kill 3; lead 5 open 43/4; read 2 ok 13+', 'kill 3', 'kill 1'],
])('an election tests %s only in its situation', (id, scene, text, replacement) => {
  const { scenes } = staged('5/3/3', scene, scene.replace(text, replacement), losesBehind, winsAtOnce);
  expect(scenes.slice(0, 2).map((ids) => ids.includes(id))).toEqual([true, false]);
});

test('a lost election tests no pick of nodes that also win from behind', () => {
  const { scenes } = staged('5/3/3', losesBehind, 'write 1 ok 23+; lead 5 ok 43+; read 5 ok 43+');
  expect(scenes.map((ids) => ids.includes('adopt-value'))).toEqual([false, true]);
});

test.each([
  ['elected', 0, false],
  [undefined, 5, false],
  [undefined, 1, true],
  ['owned', 5, true],
] as const)('with the rounds %s and %i lost elections, the rules of holes apply: %s', (rounds, losses, applies) => {
  const stagings = [staged('5/3/3', ...Array<string>(losses).fill(losesBehind))];
  const counts = ruleCounts(stagings, { ...ruleSetting('5/3/3', true), rounds }, { playsScenes: true });
  expect(counts.find(({ id }) => id === 'report-behind-hole')).toMatchObject({ applies });
});

test.each([
  ['4/2/3', rivals, null, ['two nodes can lead the same term']],
  ['4/2/3', rivals, 'valid', []],
  ['4/2/3', null, null, ['two nodes can lead the same term, unless each term has one owner']],
  ['4/2/3', 'write 1 ok 2+', null, []],
  ['4/3/2', null, null, []],
  ['4/3/2', null, 'invalid', ['two nodes can lead the same term']],
] as const)(
  'wrong data with %s in the scene %s, and the verdict %s on terms, has the causes %j',
  (sizes, steps, kind, causes) => {
    const verdicts: NamedVerdict[] =
      kind === null ? [] : [{ checker: 'one leader a term', verdict: { kind, evidence: [] } }];
    const scene = steps && playedScene(steps, 'n1');
    const rules = namedRules({ verdicts, scene, isReduced: false, ...ruleSetting(sizes, true) });
    expect(rules.flatMap(({ cause }) => cause ?? [])).toEqual(causes);
  },
);

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { paxosRules } from '#nemesis';
import { stagingOf } from './staged-rules.ts';
import { playedScene, ruleSetting } from './testing/played-scene.ts';

/** For each rule a scene that tests it, and a replacement after which it does not. */
const cases: Readonly<Record<string, readonly [scene: string, text: string, replacement: string]>> = {
  'keep-promise': [
    'write 1 open 23+ 2; write 5 ok 43+ 43+; resume 1 failed 3+; read 5 ok 43+ 43+',
    'failed 3+',
    'failed /',
  ],
  'vote-is-promise': ['write 1 open 23+* /; write 5 ok 43+ 42+; resume 1 failed 2+; read 5 ok 43+ 43+', '*', ''],
  'report-votes': ['write 1 ok 23+ 23+; read 5 ok 43+ 43+', '23+ 23+', '23+ 523/23+'],
  'promise-survives-kill': [
    'write 1 open 23+ 2; read 5 open 43+ /; kill 3; resume 1 failed 3+; read 5 ok 43+ 43+',
    '43+ /',
    '43+ 3',
  ],
  'promise-survives-power': ['read 1 open 23+ /; power 3; write 5 ok 43 43+ 43+; read 5 ok 43+ 43+', 'ok 43 ', 'ok '],
  'vote-survives-kill': ['write 1 ok 23+ 23+; kill 3; read 5 ok 43+ 43+', 'kill 3', 'kill 3 failed'],
  'vote-survives-power': ['write 1 ok 23+ 23+; power 3; read 5 ok 43+ 43+', 'power', 'kill'],
  'sync-before-answer': ['write 1 ok 23+ 23!3+; read 5 ok 43+ 43+', '!3', '!2'],
  'one-fast-vote': ['write 1 open 2; write 5 ok 432+; read 5 ok 43+ 43+', 'open 2', 'open 5'],
  'fast-vote-survives-restart': ['write 5 ok 432+; kill 2; write 1 open 2/; read 1 ok 23+ 23+', 'kill 2', 'kill 4'],
  'report-behind-hole': ['read 2 open 3/; write 3 open 145; lead 2 ok 45+; read 2 ok 45+', 'open 145', 'open 14'],
  'recover-behind-hole': [
    'read 2 open 3/; write 3 open 145; lead 1 ok 45+; read 1 ok 45+',
    'lead 1 ok 45',
    'lead 1 ok 25',
  ],
  'apply-in-order': ['write 2 ok 345+; read 3 open 145; read 4 ok 15+', 'open 145', 'open 125'],
  'unique-rounds': ['write 1 open 23+ 2; read 5 ok 43+ 43+', 'read 5', 'read 2'],
  'round-survives-kill': ['write 1 open 23+ 2; kill 1; write 1 ok 43+ 43+; read 5 ok 43+ 43+', '23+ 2', '23+ /'],
  'round-survives-power': ['write 1 open 23+ 2; power 1; write 1 ok 43+ 43+; read 5 ok 43+ 43+', 'power', 'kill'],
  'phase1-quorum': ['write 1 ok 23+ 23+; read 5 ok 43+ 43+', 'ok 43+', 'ok 34+'],
  'adopt-value': ['write 1 ok 23+ 23+; read 5 ok 43+ 43+', '1 ok', '1 failed'],
  'highest-round': ['write 1 open 23+ 2; write 5 ok 43+ 43+; read 2 ok 13+ 13+', '43+ 43+', '43+ 1243/43+'],
  'fast-pick': ['write 1 open /; write 5 ok 432+; read 2 ok 13+ 13+', 'ok 13+', 'ok 43+'],
  'old-answers': ['write 1 open 423/23+ /; read 1 ok 23<4+ 23+', '<4', ''],
  'repeated-answers': ['read 1 ok 23+* 23+', '*', ''],
  'classic-quorum': ['write 1 ok 23+ 23+; read 5 ok 43+ 43+', '23+ 23+', '23+ 32+'],
  'fast-quorum': ['write 1 open /; write 5 ok 432+; read 2 ok 13+ 13+', '432+', '43+ 43+'],
  'apply-chosen': ['write 1 open 23+ 2; write 5 ok 43+ 43+; read 2 ok 13+ 13+', 'read 2', 'read 4'],
  'apply-once': [
    'write 1 open 23+ 2; read 5 ok 42+ 42+; write 5 ok 43+ 43+; resume 1 failed 3+; read 5 ok 43+ 43+',
    '42+ 42+',
    '43+ 43+',
  ],
  'read-quorum': ['write 1 ok 23+ 23+; read 5 ok 43+ 43+', 'read 5', 'read 2'],
  'write-back': ['write 1 open 23+ 2; read 5 ok 42+ 42+; read 5 ok 43+ 43+', '43+ 43+', '41+ 41+'],
  'deposed-leader': ['lead 5 ok 43+; write 5 ok 43+; read 1 ok 23+ 23+', 'lead 5', 'alone 5; lead 5'],
};

function rulesOf(scene: string, sizes: string, leader?: string): readonly string[] {
  return stagingOf([playedScene(scene, leader)], ruleSetting(sizes).quorums, 'sim').scenes.flat();
}

test.each(paxosRules)('$id counts only if its situation was seen and a read succeeded', ({ id, needs }) => {
  const [scene, text, replacement] = cases[id] ?? ['', '', ''];
  const isCounted = (one: string): boolean =>
    rulesOf(
      one,
      needs.includes('fast rounds') || needs.includes('holes') ? '5/3/3/4' : '5/3/3',
      needs.includes('leader') || needs.includes('holes') ? 'n1' : undefined,
    ).includes(id);
  const unread = scene.replace(/(.*read \d) ok/, '$1 failed');
  expect([scene, scene.replace(text, replacement), unread].map(isCounted)).toEqual([true, false, false]);
});

test.each([
  ['3/3/1', 'write 1 ok 23+; read 2 ok 31+'],
  ['3/3/2', 'write 1 ok 23+ 3+; read 2 ok 31+ 3+'],
])('in %s, a node that has only promised has missed the write', (sizes, scene) => {
  expect(rulesOf(scene, sizes)).toEqual(expect.arrayContaining(['adopt-value', 'read-quorum']));
  // A further round trip may have brought the value.
  expect(rulesOf(scene.replace('23+', '23+ 23+'), sizes)).not.toContain('adopt-value');
});

test('with a leader, the promises are those of the election', () => {
  const scene = 'write 1 open 2; lead 5 ok 43+; write 5 ok 43+; lead 2 ok 13+; read 2 ok 13+';
  expect(rulesOf(scene, '5/3/3', 'n1')).toContain('highest-round');
  expect(rulesOf(scene.replace('lead 2 ok', 'lead 2 failed'), '5/3/3', 'n1')).not.toContain('highest-round');
});

test.each([
  ['keep-promise', 'lead 5 ok 43+; read 5 open /; write 1 failed 23; read 5 ok 43+', 'failed 23', 'failed 2'],
  [
    'old-answers',
    'lead 5 open 43/; lead 2 ok 13+; write 2 ok 13+; lead 5 ok 43+; read 5 ok 43+',
    'open 43/',
    'open 4/',
  ],
  ['repeated-answers', 'write 2 open 34 34; read 1 ok 345+', '34 34', '34 345'],
  ['fast-pick', 'write 2 ok 134+; read 5 open 34/; lead 5 ok 34+; read 5 ok 34+', 'read 5 open 34/', 'read 5 open /'],
  // A rival that hears a voter may learn the write from it.
  [
    'vote-survives-kill',
    'write 2 ok 134+; kill 34; read 5 open 34/; lead 5 ok 34+; read 5 ok 34+',
    'open 34/',
    'open 34',
  ],
])('with a leader, %s has a further situation', (id, scene, text, replacement) => {
  expect(rulesOf(scene, '5/3/3/4', 'n1')).toContain(id);
  expect(rulesOf(scene.replace(text, replacement), '5/3/3/4', 'n1')).not.toContain(id);
});

test('a request that a follower only passes to its leader is not of a fast round', () => {
  const scene = 'write 2 open 134/; write 5 open 1/; lead 4 ok 53+; read 4 ok 53+';
  expect(rulesOf(scene, '5/3/3/4', 'n1')).toEqual(expect.arrayContaining(['one-fast-vote', 'fast-pick']));
  expect(rulesOf(scene.replace('134/', '1/'), '5/3/3/4', 'n1')).toEqual([]);
});

test('the manual lists the same rules', () => {
  const rowsOf = (path: string, heading: string): readonly Readonly<Record<'id' | 'words', string | undefined>>[] => {
    const page = readFileSync(join(import.meta.dirname, '../..', path), 'utf8');
    const section = page.split(/^## /m).find((text) => text.startsWith(`${heading}\n`)) ?? '';
    return Array.from(section.matchAll(/^\| `([\w-]+)` \| (.*?) \|/gm), ([, id, words]) => ({ id, words }));
  };
  const listed = rowsOf('docs/certificates.md', 'The rules of Paxos');
  expect(listed).toEqual(paxosRules.map(({ id, words }) => ({ id, words })));
  const situations = rowsOf('docs/contributing/certificates.md', 'What tests a rule');
  expect(situations.map(({ id }) => id)).toEqual(paxosRules.map(({ id }) => id));
});

import { expect, test } from 'vitest';
import { paxosRules } from '#nemesis';
import { sceneSigns } from './scene-signs.ts';
import { playedScene, ruleSetting } from './testing/played-scene.ts';

type Case = readonly [id: string, sizes: string, scene: string, text: string, replacement: string];

function suspects(scene: string, sizes: string, leader?: string): readonly string[] {
  return sceneSigns(playedScene(scene, leader), ruleSetting(sizes).quorums).flatMap(({ rules }) => rules);
}

/** Whether the rule is the first suspect, before and after the replacement. Every suspect has to be a rule. */
function isFirst([id, sizes, scene, text, replacement]: Case, leader?: string): readonly boolean[] {
  return [scene, scene.replace(text, replacement)]
    .map((one) => suspects(one, sizes, leader))
    .map((ids) => ids[0] === id && ids.every((one) => paxosRules.some((rule) => rule.id === one)));
}

test.each<Case>([
  ['phase1-quorum', '5/3/3', 'write 1 ok 23+ 23+; read 5 ok 4+ 43+', '4+ 43+', '4 3+ 43+'],
  ['classic-quorum', '5/3/3', 'write 1 ok 23+ 2+; read 5 ok 43+ 43+', ' 2+', ' 23+'],
  ['fast-quorum', '5/3/3/4', 'write 1 ok 23+; read 5 ok 43+ 43+', '23+', '234+'],
  ['read-quorum', '5/3/3', 'write 1 ok 23+ 23+; read 5 ok', '5 ok', '5 failed'],
  ['repeated-answers', '5/3/3', 'write 1 ok 23+ 2+*; read 5 ok 43+ 43+', '*', ''],
  ['sync-before-answer', '5/3/3', 'write 1 ok 23+ 23!3+; read 5 ok 43+ 43+', '!3', ''],
  ['promise-survives-kill', '3/2/2', 'read 3 open 2+ /; kill 2; write 1 ok 2+ 2+', '2+ /', '2+ 2'],
  ['vote-survives-power', '3/2/2', 'write 3 ok 2+ 2+; power 2; read 1 ok 2+ 2+', 'power 2', 'power 2 failed'],
  ['round-survives-kill', '3/2/2', 'write 3 open 2+ 3; kill 3; write 3 ok 1+ 1+', 'write 3 ok', 'write 2 ok'],
  ['old-answers', '5/3/3', 'write 1 open 423/23+ /; read 1 ok 23<4+ 23+', '<4', ''],
  ['write-back', '3/2/2', 'write 1 open 2+ /; read 1 ok 3+; read 3 ok 2+', '; read 3 ok 2+', ''],
])('without a leader, %s is the first suspect only if the scene has its sign', (...row) => {
  expect(isFirst(row)).toEqual([true, false]);
});

test.each<Case>([
  ['phase1-quorum', '5/4/2', 'write 1 ok 2+; lead 5 ok 4+; read 5 ok 4+', 'lead 5 ok', 'lead 5 open 23; lead 5 ok'],
  ['phase1-quorum', '5/4/2', 'write 1 ok 2+; lead 5 ok 432+ 43+; read 5 ok 4+', ' 43+', ' 432+'],
  ['phase1-quorum', '5/4/2', 'until 5; resume 5 failed 2/; write 1 ok 2+; lead 5 ok 432+ 4+', 'until 5; ', ''],
  ['fast-quorum', '5/3/3/4', 'write 5 open 4; write 1 ok 23+', 'write 5 open 4; ', ''],
  ['deposed-leader', '5/3/3', 'lead 5 ok 43+; write 5 ok 43+; read 1 ok', 'read 1', 'read 2'],
  ['promise-survives-power', '5/3/3', 'lead 5 ok 43+; power 3; write 1 ok 23+', 'power 3', 'power 2'],
  ['fast-vote-survives-restart', '5/3/3/4', 'write 2 ok 134+; kill 3; read 5 open 3/', 'open 3/', 'open 4/'],
  ['recover-behind-hole', '5/3/3/4', 'read 2 open 3/; write 3 open 145; lead 1 ok 45+', 'open 3/', 'open 34/'],
  ['apply-in-order', '5/3/3/4', 'write 2 ok 345+; read 3 ok 145+', 'ok 145', 'ok 125'],
])('with a leader, %s is the first suspect only if the scene has its sign', (...row) => {
  expect(isFirst(row, 'n1')).toEqual([true, false]);
});

test('a scene without registers has no signs', () => {
  const played = { ...playedScene('write 1 ok 23+ 2+'), key: null };
  expect(sceneSigns(played, ruleSetting('5/3/3').quorums)).toEqual([]);
});

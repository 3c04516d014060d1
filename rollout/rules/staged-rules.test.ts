import { expect, test } from 'vitest';
import { accountOf, untestedClause, untestedOf } from '#harness/judge';
import { limitsOfRules, stagedText, testedRulesSentence } from './rules-text.ts';
import { ruleCounts, type Staging, stagingOf, whyTooLittle } from './staged-rules.ts';
import { playedScene, ruleSetting } from './testing/played-scene.ts';

const setting = ruleSetting('5/3/3');
const tight = playedScene('write 1 ok 23+ 23+; read 5 ok 43+ 43+');

function staged(count: number, environment = 'sim', scene = tight): Staging {
  return stagingOf(
    Array.from({ length: count }, () => scene),
    setting.quorums,
    environment,
  );
}

test('a rule is listed with its scenes in each environment', () => {
  const rules = ruleCounts([staged(2, 'process'), staged(3), staged(4)], setting, { playsScenes: true });
  const rule = rules.find(({ words }) => words.endsWith('whole phase-1 quorum.'));
  expect(rule && stagedText(rule)).toBe('2 as processes, 7 in the simulator');
});

test('the first lines count the rules that apply, and name those with little or no evidence', () => {
  const rules = ruleCounts([staged(9), staged(10, 'sim', playedScene('write 1 ok; read 2 ok'))], setting, {
    playsScenes: true,
  });
  expect(testedRulesSentence(rules)).toBe('Message schedules have tested 6 of the 23 rules of Paxos that apply.');
  const sentence = untestedClause(untestedOf(accountOf({ wanted: limitsOfRules(rules) }).missing));
  expect(sentence).toMatch(
    / \d+ rules of Paxos \(no message schedule was seen to reach it\).*; the rules report-votes, [^;]* in depth \(fewer than 10 message schedules\)$/,
  );
  expect(sentence).not.toMatch(/fast-pick|deposed-leader|read-quorum/);
});

test.each([
  ['fast-pick', '5/3/3', 'sim', 'no fast rounds'],
  ['repeated-answers', '5/3/3', 'sim', 'TCP repeats'],
  ['repeated-answers', '3/2/2', 'sim', 'these quorums cannot show it'],
  ['repeated-answers', '5/3/3', 'process', 'no message was repeated'],
  ['phase1-quorum', '5/4/3', 'sim', 'these quorums cannot show it'],
  ['phase1-quorum', '5/4/2', 'sim', 'no message schedule was seen to reach it'],
  ['vote-survives-power', '5/3/3', 'process', 'no power failures'],
])('%s with %s in %s is not tested: %s', (id, sizes, environment, reason) => {
  const counts = ruleCounts([{ ...staged(1, environment), scenes: [[]] }], ruleSetting(sizes), { playsScenes: true });
  expect(counts.find((rule) => rule.id === id)?.notTested).toContain(reason);
});

test('scenes that were cut short, idle or all alike are too little', () => {
  expect(whyTooLittle([staged(10)], setting)).toBeNull();
  expect(whyTooLittle([staged(9)], setting)).toContain('only 9 of 9 message schedules');
  expect(whyTooLittle([staged(50, 'sim', playedScene('write 1 failed; read 2 ok'))], setting)).toContain(
    'only 0 of 50',
  );
  expect(whyTooLittle([staged(50, 'sim', playedScene('write 1 ok; read 2 ok'))], setting)).toContain('only 1 of the');
});

test('scenes without registers count for no rule, and are not held against the nodes', () => {
  const stagings = [staged(50, 'sim', { ...tight, key: null })];
  expect(ruleCounts(stagings, setting, { playsScenes: true }).filter(({ notTested }) => notTested === null)).toEqual(
    [],
  );
  expect(whyTooLittle(stagings, setting)).toBeNull();
});

test('real nodes without scenes are referred to the simulator', () => {
  expect(ruleCounts([], setting, { playsScenes: false })[0]?.notTested).toContain('only the simulator tests it');
});

test('with a leader, the rules of fast rounds count only in a run that has a fast write', () => {
  const { quorums } = ruleSetting('5/3/3/4', true);
  const spread = playedScene('write 2 open 13/; write 5 open 34/; lead 3 ok 24+; read 3 ok 24+', 'n1');
  const rulesBeside = (other: string): readonly string[] | undefined =>
    stagingOf([spread, ...Array.from({ length: 19 }, () => playedScene(other, 'n1'))], quorums, 'sim').scenes[0];
  expect(rulesBeside('write 2 ok 345+; read 1 ok 23+')).toContain('one-fast-vote');
  expect(rulesBeside('write 1 ok 23+; read 1 ok 23+')).not.toContain('one-fast-vote');
});

import { expect, test } from 'vitest';
import { cardinalityFamily } from '#quorums';
import { checkAgreement } from './agreement.ts';
import { RunStory } from './testing/run-story.ts';

test('one chosen value per instance is valid, regardless of rounds and minority votes', () => {
  const story = new RunStory()
    .vote('n1 n2', { round: 11, value: 'a' })
    .vote('n3 n4 n5', { round: 11, value: 'b' })
    .vote('n1 n2 n3', { round: 20, value: 'b' })
    .vote('n2 n3 n4', { round: 30, value: 'b' })
    .vote('n1 n2 n3 n4', { instance: 2, round: 11, value: 'c' })
    .vote('n5', { instance: 3 });
  expect(checkAgreement(story.run())).toEqual({
    kind: 'valid',
    evidence: [
      'In 3 instances the journals of n1, n2, n3, n4 and n5 show at most one chosen value; 2 of them have a chosen value.',
    ],
  });
});

test('two values with a quorum each are a violation, reported with instance, rounds, values and voters', () => {
  const story = new RunStory()
    .vote('n1 n2 n3', { instance: 7, value: 'a' })
    .vote('n3 n4 n5', { instance: 7, round: 20, value: 'b' });
  expect(checkAgreement(story.run())).toMatchObject({
    kind: 'invalid',
    evidence: [
      'Instance 7: two values are chosen: a by n1, n2 and n3 in classic round 10; b by n3, n4 and n5 in classic round 20.',
    ],
    details: { violations: [{ instance: 7 }], count: 1 },
  });
});

test.each([
  ['b', 'two values are chosen: a by n1, n2 and n3 in classic round 10; b by n3, n4 and n5 in classic round 20.'],
  ['a', 'two values are chosen: a by n1, n2 and n3 in classic round 10; b by n3, n4 and n5 in classic round 20.'],
  [
    'c',
    'two values are chosen: a by n1, n2 and n3 in classic round 10; b by n3, n4 and n5 in classic round 20. So is c by n1, n2 and n4 in classic round 30.',
  ],
])('each chosen value is listed once, if a third round chooses %s', (value, sentence) => {
  const story = new RunStory()
    .vote('n1 n2 n3', { value: 'a' })
    .vote('n3 n4 n5', { round: 20, value: 'b' })
    .vote('n1 n2 n4', { round: 30, value });
  expect(checkAgreement(story.run())).toMatchObject({ evidence: [`Instance 1: ${sentence}`] });
});

test('a fast round needs a fast quorum, a classic round a classic one', () => {
  const beside = new RunStory().vote('n1 n2 n3 n4', { round: 11 });
  expect(checkAgreement(beside.vote('n3 n4 n5', { round: 21, value: 'b' }).run()).kind).toBe('valid');
  expect(checkAgreement(beside.vote('n2', { round: 21, value: 'b' }).run()).kind).toBe('invalid');
});

test('votes from different rounds do not add up to a quorum, nor do two votes from one acceptor', () => {
  const story = new RunStory()
    .vote('n1 n2 n3')
    .vote('n4 n5 n5', { round: 20, value: 'b' })
    .vote('n1', { round: 30, value: 'b' });
  expect(checkAgreement(story.run()).kind).toBe('valid');
});

test('two values in one classic round are a violation even if neither is chosen; a fast round may have several', () => {
  const divided = (round: number) =>
    new RunStory().vote('n1', { round, value: 'a' }).vote('n2', { round, value: 'b' }).run();
  expect(checkAgreement(divided(11)).kind).toBe('valid');
  expect(checkAgreement(divided(10))).toMatchObject({
    kind: 'invalid',
    evidence: [
      'Instance 1: two values in one classic round: a by n1 in classic round 10; b by n2 in classic round 10.',
    ],
  });
});

test('a missing journal gives unknown and lists the affected instances', () => {
  const story = new RunStory()
    .vote('n1 n2 n3', { instance: 1 })
    .vote('n1 n2 n3', { instance: 2 })
    .vote('n3 n4', { instance: 2, round: 20, value: 'b' });
  expect(checkAgreement(story.run(['n5']))).toEqual({
    kind: 'unknown',
    reasons: [
      'The journal of n5 is missing, so some of its votes are unknown.',
      'The unread votes could choose a second value in instances 2 (1 of 2).',
    ],
  });
  expect(checkAgreement(story.run(['n4', 'n5', 'n2']))).toMatchObject({
    reasons: expect.arrayContaining([
      'n2, n4 and n5 are a quorum by themselves: their votes could choose a second value in every instance.',
    ]),
  });
});

test('the intact records of a damaged journal can still prove a violation', () => {
  const run = new RunStory().vote('n1 n2 n3').vote('n3 n4 n5', { round: 20, value: 'b' }).run();
  const journals = run.journals.map((journal) =>
    journal.node === 'n5' ? { ...journal, state: 'damaged' as const } : journal,
  );
  expect(checkAgreement({ ...run, journals }).kind).toBe('invalid');
});

test('journals without votes give unknown', () => {
  expect(checkAgreement(new RunStory().run())).toMatchObject({ kind: 'unknown' });
});

test('one violation is found among fifty thousand instances with five votes each', () => {
  const story = new RunStory();
  for (let instance = 1; instance <= 50_000; instance++)
    story.vote('n1 n2 n3 n4 n5', { instance, round: 11, value: `v${instance}` });
  story.vote('n1 n2 n3', { instance: 49_999, round: 20, value: 'other' });
  const run = story.run();
  expect(checkAgreement(run)).toMatchObject({ kind: 'invalid', details: { violations: [{ instance: 49_999 }] } });
});

test('rounds are reported with the names used by the run', () => {
  const story = new RunStory().vote('n1 n2 n3').vote('n3 n4 n5', { round: 20, value: 'b' });
  const verdict = checkAgreement({ ...story.run(), roundText: (round) => `round ${round / 10} of n3` });
  expect(verdict.kind === 'invalid' && verdict.evidence).toEqual([
    'Instance 1: two values are chosen: a by n1, n2 and n3 in round 1 of n3; b by n3, n4 and n5 in round 2 of n3.',
  ]);
});

test('each round is checked against its own quorums', () => {
  const singleton = cardinalityFamily({ nodes: 5, phase1: 5, classic: 1, fast: 3 });
  const run = new RunStory().vote('n1', { value: 'a' }).vote('n1 n2 n3', { round: 20, value: 'b' }).run();
  expect(checkAgreement(run).kind).toBe('valid');
  expect(checkAgreement({ ...run, familyOf: (round) => (round < 20 ? singleton : run.family) })).toMatchObject({
    kind: 'invalid',
    evidence: [
      'Instance 1: two values are chosen: a by n1 in classic round 10; b by n1, n2 and n3 in classic round 20.',
    ],
  });
});

test('unread journals that form a quorum in any round may have chosen any value', () => {
  const singleton = cardinalityFamily({ nodes: 5, phase1: 5, classic: 1, fast: 3 });
  const run = new RunStory().vote('n1 n2 n3', { round: 20 }).run(['n5']);
  const reason = 'n5 are a quorum by themselves: their votes could choose a second value in every instance.';
  expect(checkAgreement(run)).not.toMatchObject({ reasons: expect.arrayContaining([reason]) });
  expect(checkAgreement({ ...run, familyOf: () => singleton })).toMatchObject({
    reasons: expect.arrayContaining([reason]),
  });
});

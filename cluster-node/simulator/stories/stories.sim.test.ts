import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { tellStory } from './index.ts';

const directory = join(import.meta.dirname, '../../../testdata/stories');
const read = (name: string): string => readFileSync(join(directory, name), 'utf8');
const stories = readdirSync(directory)
  .filter((name) => name.endsWith('.txt'))
  .sort();

/** For each story that ends well: a broken protocol under which it fails, and the oracle or checker that notices. */
const brokenRules: readonly (readonly [story: string, mutant: string, judge: string])[] = [
  ['catch-up', 'applies-past-a-hole', 'divergence'],
  ['classic-commit', 'stale-accept', 'regression'],
  ['collision-and-recovery', 'recovery-in-same-round', 'picking'],
  ['duplicate-in-two-instances', 'no-sessions', 'repetition'],
  ['failed-sync', 'unsynced-vote', 'durability'],
  ['fall-back-and-return', 'any-from-too-low', 'picking'],
  ['fast-commit', 'fast-counted-as-classic', 'agreement'],
  ['k2a-keeps-the-value', 'no-k2a', 'picking'],
  ['k2b-one-of-two', 'highest-round-without-o4', 'picking'],
  ['late-proposal', 'stale-accept', 'regression'],
  ['leader-change-in-recovery', 'lowest-round-first', 'picking'],
  ['leader-change-with-a-hole', 'one-empty-report-frees', 'picking'],
  ['lease-read', 'lease-without-margin', 'reads'],
  ['lease-read', 'lease-on-wall-clock', 'reads'],
  ['read-by-index', 'confirms-after-promising', 'reads'],
  ['retry-from-the-session', 'no-sessions', 'repetition'],
  ['torn-vote', 'torn-vote', 'report'],
  ['vote-written-and-not-sent', 'own-value-first', 'picking'],
];

/** `npm test -- cluster-node/simulator/stories -u` rewrites the output in the files. Review the difference like code. */
describe('the story', () => {
  test.each(stories)('%s matches its recorded output', async (name) => {
    await expect(tellStory(read(name))).toMatchFileSnapshot(join(directory, name));
  });

  test.each(stories)('%s begins with a title and an explanation', (name) => {
    expect(read(name)).toMatch(/^[A-Z][^\n]{10,79}[^.\n]\n\n[A-Z](?:[^\n>]+\n){2,}\n/);
  });
});

test('the README lists every story once', () => {
  const links = [...read('README.md').matchAll(/\]\((?<file>[^)/]+\.txt)\)/g)].map(
    (link) => link.groups?.['file'] ?? '',
  );
  expect(links.toSorted()).toEqual(stories);
});

describe('a story fails under a broken protocol:', () => {
  test.each(brokenRules)('%s, %s: %s', (name, mutant, judge) => {
    expect(tellStory(read(`${name}.txt`), mutant)).toMatch(new RegExp(`^ {4}VIOLATION +${judge}: `, 'm'));
  });

  test('every story is in this table or ends with a violation', () => {
    const endingBadly = stories.filter((name) => read(name).includes('VIOLATION'));
    const failingWhenBroken = brokenRules.map(([name]) => `${name}.txt`);
    expect([...new Set(failingWhenBroken), ...endingBadly].sort()).toEqual(stories);
  });
});

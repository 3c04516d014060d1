import { expect, test } from 'vitest';
import { manual } from './testing/documented-definitions.ts';

const isForUsers = (page: string): boolean => /^(?:README\.md|docs\/(?:reference\/)?[^/]+)$/.test(page);
const isForContributors = (page: string): boolean => page.startsWith('docs/contributing/');

test.each([
  { readers: 'users', isTheirs: isForUsers, pagesMin: 31, wordsMax: 76_000 },
  { readers: 'contributors', isTheirs: isForContributors, pagesMin: 15, wordsMax: 40_000 },
])('the pages for $readers have at most $wordsMax words', ({ isTheirs, pagesMin, wordsMax }) => {
  const pages = [...manual].filter(([page]) => isTheirs(page));
  const words = pages.flatMap(([, content]) => content.match(/\S+/g) ?? []);
  expect(pages.length).toBeGreaterThanOrEqual(pagesMin);
  expect(words.length, 'CONTRIBUTING.md says where a rule belongs, if not on a page').toBeLessThanOrEqual(wordsMax);
});

test('the glossary has at most 45 words', () => {
  const words = manual.get('docs/reference/glossary.md')?.match(/^\| ?\*\*/gm) ?? [];
  expect(words.length).toBeGreaterThan(20);
  expect(words.length).toBeLessThanOrEqual(45);
});

import { expect, test } from 'vitest';
import { manual } from './testing/documented-definitions.ts';

const isForUsers = (page: string): boolean => /^(?:README\.md|docs\/(?:reference\/)?[^/]+)$/.test(page);

test('the pages for users have at most 76,000 words', () => {
  const pages = [...manual].filter(([page]) => isForUsers(page));
  const words = pages.flatMap(([, content]) => content.match(/\S+/g) ?? []);
  expect(pages.length).toBeGreaterThan(30);
  expect(words.length, 'CONTRIBUTING.md says where a rule belongs, if not in a guide').toBeLessThanOrEqual(76_000);
});

test('the glossary has at most 45 words', () => {
  const words = manual.get('docs/reference/glossary.md')?.match(/^\| ?\*\*/gm) ?? [];
  expect(words.length).toBeGreaterThan(20);
  expect(words.length).toBeLessThanOrEqual(45);
});

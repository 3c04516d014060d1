import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { htmlPage } from '#foundation';
import { testFolder } from '#foundation/testing';
import { type IndexedJob, listInIndex, writeIndex } from './store-index.ts';
import { withWayBack } from './way-back.ts';

const page = htmlPage({ title: 'A run' }, 'text');
const linksOf = (text: string): readonly string[] =>
  Array.from(text.matchAll(/href="(.*?)"/g), ([, href = '']) => href);

function storeWithTry(): Readonly<{ store: string; run: string }> {
  const store = testFolder('way-back-');
  const run = join(store, 'tries/register/1');
  mkdirSync(run, { recursive: true });
  writeFileSync(join(store, 'tries/index.jsonl'), '');
  writeFileSync(join(run, 'plan.json'), '{}');
  writeFileSync(join(run, 'report.html'), page);
  return { store, run };
}

test('a run leads to the first job of each kind that has named it, also when its page is written again', () => {
  const { store, run } = storeWithTry();
  const runs = ['tries/register/1/report.html'];
  for (const [kind, folder] of [
    ['hunt', 'hunts/1'],
    ['night', 'nights/1'],
    ['night', 'nights/2'],
  ] as const) {
    mkdirSync(join(store, folder), { recursive: true });
    const words = { startedAt: '', what: '', word: 'invalid', sentence: '' };
    const job: IndexedJob = { ...words, kind, page: `${folder}/page.html`, verdict: 'invalid', findings: [], runs };
    listInIndex(store, join(store, folder), job);
  }
  const above = ['index.html', 'nights/1/page.html', 'hunts/1/page.html'].map((path) => `../../../${path}`);
  expect(linksOf(readFileSync(join(run, 'report.html'), 'utf8'))).toEqual(above);
  expect(linksOf(withWayBack(page, run, 'violation'))).toEqual([...above, 'report.html']);
});

test('the index of a store leads to its tries, and they lead back', () => {
  const { store } = storeWithTry();
  writeFileSync(join(store, '.gitignore'), '*\n');
  writeIndex(join(store, 'tries'));
  expect(linksOf(readFileSync(join(store, 'index.html'), 'utf8'))).toEqual(['tries/index.html']);
  expect(linksOf(readFileSync(join(store, 'tries/index.html'), 'utf8'))).toEqual(['../index.html']);
});

test("a store that is called tries leaves the user's page beside it alone", () => {
  const { store, run } = storeWithTry();
  writeFileSync(join(store, 'index.html'), 'mine');
  writeIndex(join(store, 'tries'));
  expect(readFileSync(join(store, 'index.html'), 'utf8')).toBe('mine');
  expect(linksOf(withWayBack(page, run, 'report'))).toEqual(['../../index.html']);
});

test('a run outside a store has no link to an index', () => {
  expect(withWayBack(page, join(testFolder('way-back-'), 'copies/run'), 'report')).toBe(page);
});

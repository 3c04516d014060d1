import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { factsOfAGoodRun } from '../judge/testing/facts-of-a-good-run.ts';
import { addToIndex } from './store-index.ts';
import type { RunResults } from './write-report.ts';

let store = '';
beforeEach(() => {
  store = mkdtempSync(join(tmpdir(), 'store-index-'));
});
afterEach(() => {
  rmSync(store, { recursive: true });
});

function add(name: string, changes: Partial<RunResults>): void {
  const directory = join(store, 'register', name);
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, 'report.html'), '');
  const plan = { scenario: 'register', environment: 'sim', seed: 7 };
  const results = { verdict: 'valid', sentence: 'fine', commit: null, plan, facts: factsOfAGoodRun(), ...changes };
  addToIndex(store, { ...results, directory } as unknown as RunResults);
}

function page(): string {
  return readFileSync(join(store, 'index.html'), 'utf8');
}

test('the store index lists its runs with links, newest first', () => {
  add('one', {});
  add('two', { verdict: 'invalid', sentence: 'a <b>stale</b> read' });
  expect(page()).toContain('1 invalid, 0 unknown, 1 valid.');
  expect(page().indexOf('register/two/report.html')).toBeLessThan(page().indexOf('register/one/report.html'));
  expect(page()).toContain('a &lt;b&gt;stale&lt;/b&gt; read');
});

test('removed runs are omitted, and a rechecked run shows its latest verdict', () => {
  add('one', {});
  add('two', {});
  rmSync(join(store, 'register', 'two'), { recursive: true });
  appendFileSync(join(store, 'index.jsonl'), '{"directory": "torn');
  appendFileSync(join(store, 'index.jsonl'), '\n');
  add('one', { verdict: 'unknown' });
  expect(page()).toContain('0 invalid, 1 unknown, 0 valid.');
});

test('many valid runs neither fill the page nor push an old failure out of it', () => {
  add('old', { verdict: 'invalid' });
  for (let seed = 0; seed < 1000; seed++) {
    mkdirSync(join(store, 'register', `${seed}`));
    writeFileSync(join(store, 'register', `${seed}`, 'report.html'), '');
    const run = { directory: `register/${seed}`, verdict: 'valid', sentence: '', what: '', seed, commit: null };
    appendFileSync(join(store, 'index.jsonl'), `${JSON.stringify(run)}\n`);
  }
  add('new', {});
  expect(page()).toContain('1 invalid, 0 unknown, over 400 valid. These are the latest 400');
  expect([page().includes('register/old/'), page().includes('register/5/')]).toEqual([true, false]);
});

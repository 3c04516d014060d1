import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { factsOfAGoodRun } from '../judge/testing/facts-of-a-good-run.ts';
import { addToIndex, writeIndex } from './store-index.ts';
import type { RunResults } from './stored-results.ts';

let store = '';
beforeEach(() => {
  store = testFolder('store-index-');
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
  for (let seed = 0; seed < 520; seed++) {
    mkdirSync(join(store, 'register', `${seed}`));
    writeFileSync(join(store, 'register', `${seed}`, 'report.html'), '');
    const run = { directory: `register/${seed}`, verdict: 'valid', sentence: '', what: '', seed, commit: null };
    appendFileSync(join(store, 'index.jsonl'), `${JSON.stringify(run)}\n`);
  }
  add('new', {});
  expect(page()).toContain('1 invalid, 0 unknown, over 400 valid. These are the latest 400');
  expect([page().includes('register/old/'), page().includes('register/5/')]).toEqual([true, false]);

  // The lines before the bookmark are read again only when older runs have to fill the page.
  const list = join(store, 'index.jsonl');
  writeFileSync(list, readFileSync(list, 'utf8').replace('"invalid"', '"unknown"'));
  add('newer', {});
  expect(page()).toContain('1 invalid, 0 unknown');
  expect(page()).toContain('register/newer/');
  for (let seed = 390; seed < 520; seed++) rmSync(join(store, 'register', `${seed}`), { recursive: true });
  writeIndex(store);
  expect(page()).toContain('0 invalid, 1 unknown, 392 valid.');
});

test('the lines of removed runs are dropped, and a run that gets its page later is listed', () => {
  add('late', { verdict: 'invalid' });
  rmSync(join(store, 'register/late/report.html'));
  appendFileSync(join(store, 'index.jsonl'), `${'{"directory":"register/gone"}\n'.repeat(1000)}{"torn`);
  add('new', {});
  expect(readFileSync(join(store, 'index.jsonl'), 'utf8').match(/register\/\w+/g)).toEqual([
    'register/late',
    'register/new',
  ]);
  writeFileSync(join(store, 'register/late/report.html'), '');
  writeIndex(store);
  expect(page()).toContain('1 invalid, 0 unknown, 1 valid.');
});

test('many valid hunts do not push an old failure out, and older ones return when there is room', () => {
  for (let name = 100; name <= 220; name++) {
    const job = {
      startedAt: `${name}`,
      page: `hunts/${name}/`,
      verdict: name === 100 ? 'invalid' : 'valid',
      word: '',
      findings: [],
    };
    mkdirSync(join(store, job.page), { recursive: true });
    writeFileSync(join(store, job.page, 'listed.json'), JSON.stringify({ ...job, what: '', sentence: '' }));
  }
  const shown = (): readonly number[] => [100, 120, 121].filter((name) => page().includes(`hunts/${name}/`));
  writeIndex(store);
  expect(shown()).toEqual([100, 121]);
  rmSync(join(store, 'hunts/220'), { recursive: true });
  writeIndex(store);
  expect(shown()).toEqual([100, 120, 121]);
  expect(page()).toContain('has 19 more');
});

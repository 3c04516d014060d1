import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { manual } from './testing/documented-definitions.ts';
import { codeBlocks } from './testing/documented-steps.ts';
import { strangeWording, wordingOf } from './testing/documented-wording.ts';

const root = join(import.meta.dirname, '..');

/** Pages whose `text` blocks are no samples: the help itself, and notes on inner workings. */
const otherPages = /^docs\/(?:reference\/commands\.md|contributing\/)/;

const sources = globSync('**/*.{ts,mjs,py,c,go,yaml,json,jsonl,edn}', {
  cwd: root,
  exclude: (path) =>
    /(?:^|\/)(?:node_modules|testing|testdata)$|^(?:dev|dist|store|package-lock\.json)$|\.test\./.test(path),
});
const inSources = wordingOf(sources.map((file) => readFileSync(join(root, file), 'utf8')));

test('the words of each sample output occur in the source, also if no test runs its command', () => {
  const strange = [...manual]
    .filter(([page]) => !otherPages.test(page))
    .flatMap(([page, content]) => {
      const blocks = codeBlocks(content);
      // Output repeats the names in the commands and definitions of its page.
      const onPage = wordingOf(blocks.flatMap(({ language, code }) => (language === 'text' ? [] : code)));
      return blocks
        .filter(({ language }) => language === 'text')
        .flatMap(({ line, code }) =>
          strangeWording(code, (words) => onPage(words) || inSources(words)).map((row) => `${page}:${line}: ${row}`),
        );
    });
  expect(strange, 'copy the output anew, and put … in place of the words of other programs').toEqual([]);
});

test('a message passes, and an invented one does not', () => {
  expect(
    strangeWording('Stale read on n2: r1 was 1, although the write of 3 had been acknowledged …', inSources),
  ).toEqual([]);
  expect(strangeWording('The checker has found an outdated answer from this node.', inSources)).not.toEqual([]);
});

test.each([
  ['pieces of a line', 'the hunt has tried 3 seeds of etcd and found nothing', []],
  ['a singular', 'tried 1 seed', []],
  ['paths and names', 'store/other-kv/x.json: r1 … <other> RestartNode', []],
  ['an unknown word', 'the hunt has attempted 3 seeds', ['the hunt has attempted']],
  ['a word of a comment', 'seeds, secret', ['secret']],
  ['known words in another order', 'nothing has found hunt', ['nothing has found hunt']],
  [
    'known pairs in another order',
    'found nothing the hunt seeds of has tried',
    ['found nothing the hunt seeds of has tried'],
  ],
])('wording: %s', (_name, sample, strange) => {
  const source = [
    '// secret',
    "say('the hunt has tried', count, 'seeds of', name, 'and found nothing');",
    "name = 'etcd';",
  ];
  expect(strangeWording(sample, wordingOf(source))).toEqual(strange);
});

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { restartSentence } from '../judge/node-exits.ts';
import { remedyOf, remedyPart } from './remedies.ts';
import { remedyTable } from './remedy-table.ts';

const root = join(import.meta.dirname, '../..');

test('a remedy is plain text', () => {
  expect(remedyOf('no operation was issued, so nothing was tested')).toBe('Raise --rate or --time-limit.');
  expect(remedyOf('n1 was ended for using more than 512 MiB of memory')).toMatch(/raise "memoryMegabytes"\.$/);
});

test('a hunt that quotes the reason of a run gets the remedy of that reason', () => {
  const hidden = 'a run ended unknown, and may hide a bug';
  expect(remedyOf(`${hidden}: none of 9 operations succeeded`)).toMatch(/^Check the requests/);
  expect(remedyOf(`${hidden}: the moon is full`)).toMatch(/^Your system or your check has complained/);
});

test('a role that keeps restarting gets its own remedy, and not that of a single exit', () => {
  const status = 'exited with status 1';
  const sentence = restartSentence({ node: 'api1', count: 9, status, logTail: '', isLooping: true });
  expect(remedyOf(sentence)).toMatch(/"restart: always" only excuses/);
});

test('the first reason that has a remedy counts, and none is made up', () => {
  expect(remedyPart('unknown', 'the moon is full', 'no run ended in time', 'no fault took effect').items).toEqual([
    'Raise --time-limit.',
  ]);
  expect(remedyPart('unknown', 'the moon is full').items).toEqual([]);
  expect(remedyPart('invalid', 'n1 ended by itself').items).toEqual([]);
});

test('each message of the table stands in the source, or in a test of what the source prints', () => {
  const isOther = (path: string): boolean => /^(?:node_modules|dist|store|dev)$|\/remed[\w.-]+$/.test(path);
  const files = globSync('**/*.ts', { cwd: root, exclude: isOther });
  const text = files.map((file) => readFileSync(join(root, file), 'utf8')).join('\n');
  const messages = remedyTable.flatMap(({ rows }) => rows.flatMap(([texts]) => texts));
  expect(messages.filter((message) => message.split('…').some((piece) => !text.includes(piece.trim())))).toEqual([]);
});

test('the manual has the table of remedies; "npm run docs:generate" renews it', async () => {
  const page = join(root, 'docs/reference/verdicts.md');
  const sections = remedyTable.map(({ heading, rows }) => {
    const lines = rows.map(
      ([messages, remedy]) => `|${messages.map((message) => `\`${message}\``).join(', ')}|${remedy}|`,
    );
    return `### ${heading}\n\n|the message has|what to do|\n|---|---|\n${lines.join('\n')}\n`;
  });
  const generated = /(?<=<!-- generated: remedies -->\n)[^]*?(?=<!-- end of generated -->)/;
  const text = readFileSync(page, 'utf8');
  expect(text).toMatch(generated);
  await expect(text.replace(generated, () => `\n${sections.join('\n')}\n`)).toMatchFileSnapshot(page);
});

const stopped = 'n1 took no write for 9 s during a pause, although they were up, connected and enough for a write';

test.each([
  [
    'no violation in 5 runs, of which 2 had only an old alarm or assertion; not tested: kill (every run in which it took effect ended unknown).',
    /^The page gives the reasons/,
  ],
  ['only 2 of 9 faults took effect', /^Take the fault that misses/],
  [
    `${stopped}. Despite "promisesRecovery", this is no proof, because this machine may have been overloaded`,
    /quiet machine/,
  ],
  ['n1 took no write for 9 s, although they were up and connected, and should suffice', /may be a real bug/],
  ['interrupted before the first run ended.', /let it end by itself/],
  ['9 runs of the old program saw kill at work, and only 1 of the new one', /switched off/],
])('the remedy fits its reason: %s', (reason, remedy) => expect(remedyOf(reason)).toMatch(remedy));

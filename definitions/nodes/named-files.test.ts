import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { foundSecrets } from '#foundation';
import { testFolder } from '#foundation/testing';
import { namedFiles } from './named-files.ts';

const secret = 'Zr7k{W2n}Hq41x';
const plain = 'Zr7kW2nHq41x';
const filler = 'port = 1234567\n\n'.repeat(2 ** 16);

test.each<readonly [string, string, Readonly<Record<string, string>>, string]>([
  ['before a comment', 'kv a.conf', { 'a.conf': `requirepass ${plain}  # of today\n` }, plain],
  ['with braces', 'kv a.conf', { 'a.conf': `admin_password = ${secret}\n` }, secret],
  ['of .netrc', 'kv --netrc ./netrc', { netrc: `machine db login kv password ${plain}\n` }, plain],
  [
    'in an included file',
    'kv etc/a.conf',
    { 'etc/a.conf': 'include b.conf\n', 'etc/b.conf': `password = ${plain}\n` },
    plain,
  ],
  ['in a folder of settings', 'kv --config-dir parts', { 'parts/b.conf': `password = ${plain}\n` }, plain],
  ['in the Dockerfile of a folder', 'dockerfile: ./image', { 'image/Dockerfile': `ENV DB_PASSWORD=${plain}\n` }, plain],
  ['at the end of a large file', 'kv a.conf', { 'a.conf': `${filler}${filler}password = ${plain}\n` }, plain],
  ['across two pieces of a large file', 'kv a.conf', { 'a.conf': `${filler.slice(16)}password = ${plain}\n` }, plain],
  ['in a long line', 'kv a.json', { 'a.json': `[${'{"token":1},'.repeat(10 ** 5)}{"password":"${plain}"}]` }, plain],
])('a password %s is found', (_, command, files, wanted) => {
  const folder = testFolder('named-files-');
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  expect(Object.values(foundSecrets(namedFiles([command], folder))).map(({ value }) => value)).toContain(wanted);
});

test('a large file with too many passwords is refused', () => {
  const folder = testFolder('named-files-');
  const logins = Array.from({ length: 2100 }, (_, at) => `user${at}.password = ${plain}${at}\n`);
  writeFileSync(join(folder, 'users.conf'), filler + logins.join(''));
  expect(() => namedFiles(['kv users.conf'], folder)).toThrow('users.conf has more than 2000 passwords');
});

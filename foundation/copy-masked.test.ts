import {
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { copyMasked } from './copy-masked.ts';
import { testFolder } from './testing/test-folder.ts';

const secret = 'r8Kd2mVq7Xw4Lp9Zt3Hn6Bc5';
const stars = '*'.repeat(secret.length);

function folders(): Readonly<Record<'from' | 'to', string>> {
  const folder = testFolder('ballotproof-masked-');
  mkdirSync(join(folder, 'from'));
  return { from: join(folder, 'from'), to: join(folder, 'to') };
}

test('a secret is masked wherever the pieces of a large file end, and all else stays', () => {
  const { from, to } = folders();
  // One lies across each multiple of 4 KiB, and each is cut at another place.
  const text = `${'-'.repeat(4090)}${`${secret}${'-'.repeat(4096 - secret.length)}`.repeat(200)}`;
  for (const shift of [0, 3, 14]) writeFileSync(join(from, String(shift)), text.slice(shift));
  copyMasked(from, to, { KEY: secret });
  for (const shift of [0, 3, 14])
    expect(readFileSync(join(to, String(shift)), 'utf8') === text.slice(shift).replaceAll(secret, stars)).toBe(true);
});

test('names, links, encoded forms and files with two names are masked, and the originals stay', () => {
  const { from, to } = folders();
  mkdirSync(join(from, `of-${secret}`));
  writeFileSync(join(from, `of-${secret}`, 'login'), `${secret} ${btoa(secret)}`, { mode: 0o400 });
  linkSync(join(from, `of-${secret}`, 'login'), join(from, 'second'));
  symlinkSync(`of-${secret}/login`, join(from, 'link'));
  copyMasked(from, to, { KEY: secret });
  expect(readdirSync(to).toSorted()).toEqual(['link', `of-${stars}`, 'second']);
  expect(readlinkSync(join(to, 'link'))).toBe(`of-${stars}/login`);
  for (const name of ['link', 'second']) expect(readFileSync(join(to, name), 'utf8')).toMatch(/^\*+ \*+$/);
  expect(readFileSync(join(from, 'second'), 'utf8')).toContain(secret);
});

test('holes stay holes, and a file of the target is not replaced', () => {
  const { from, to } = folders();
  mkdirSync(to);
  writeFileSync(join(to, 'node.log'), 'ours');
  for (const name of ['node.log', 'reserved']) writeFileSync(join(from, name), 'theirs');
  truncateSync(join(from, 'reserved'), 2 ** 26);
  copyMasked(from, to, { KEY: secret });
  expect(readFileSync(join(to, 'node.log'), 'utf8')).toBe('ours');
  const { size, blocks } = statSync(join(to, 'reserved'));
  expect([size, blocks * 512 < 2 ** 20]).toEqual([2 ** 26, true]);
});

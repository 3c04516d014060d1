import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { curlLine, secretsFolder } from '#definitions';
import { suiteFolder } from '#foundation/testing';
import type { GivenLines } from './given-lines.ts';
import { pastedLines } from './pasted-lines.ts';

const folder = suiteFolder('pasted-');
writeFileSync(join(folder, '.env'), 'SHOP_TOKEN=sesame42\n');
const file = { name: 'shop', services: { web: { ports: ['8080:80'] }, db: {} } };
const pasted = (given: GivenLines) =>
  pastedLines(given, { file, path: join(folder, 'shop.yaml'), secrets: ['sesame-of-stack'] });

test.each([
  'localhost:8080/a -d t=x -u sesame:sesame',
  String.raw`localhost:8080/a -d t=x -u $'ann:sesame\'"$1'`,
  'ann:sesame@localhost:8080/a -d t=x',
  "localhost:8080/a -d t=x -H 'Authorization: Bearer sesame' -b 'lang=en; s=sesame'",
  "localhost:8080/a -d t=x -H 'X-Api-Key: sesame' -H 'X-CSRFToken: sesame2'",
  "'localhost:8080/a?access_token=sesame' -d 't=x&_csrf=sesame%2B'",
  `localhost:8080/a --json '{"t":"$x",\n"user":{"password":"sesame"}}'`,
  'localhost:8080/a -F t=x -F api_key=sesame',
  "'localhost:8080/hooks/Zq8w7sesame6r5t4?p=Pw9a8!sesame&Xk3v9sesame0Qz1' -d t=x",
  "localhost:8080/a -H 'X-WP-Nonce: 5f3a9c01be-sesame' -H 'Accept:' -H 'X-Empty;' -d 't=the code is 7sesameQ4x9Lm2'",
  '-g \'localhost:8080/a?f[0]={1,2}\' --json \'{"to":"http://a.test/0d1f6c52-7a1e-4c1b-9b1a-sesame"}\'',
  'localhost:8080/a/quozisesamejuxepa -d t=x',
  'localhost:8080/$SHOP_TOKEN/sesame-of-stack -d t=x',
])('the definition has the same request as %s, without its credentials', (words) => {
  const write = `curl ${words}`;
  const result = pasted({ write });
  expect(result).toMatchObject({ service: 'web', port: 80 });
  expect(JSON.stringify(result)).not.toContain('sesame');
  result?.keepSecrets();
  const variables = (name: string): string => readFileSync(join(folder, secretsFolder, name), 'utf8').trimEnd();
  const written = parse(result?.lines.join('\n') ?? '').marks.write;
  expect(curlLine(written, { variables, folder })).toEqual(curlLine(write, { variables: () => 'sesame42', folder }));
  expect(statSync(join(folder, secretsFolder)).mode & 0o077).toBe(0);
  expect(variables('.gitignore')).toBe('*');
});

test.each([
  [{ write: 'curl shop.invalid/a -d t=x' }, /^--write: shop.invalid is another machine/],
  [{ write: 'curl web/a -d t=x', read: 'curl localhost:8080@shop.invalid' }, /^--read: shop.invalid is another/],
  [{ write: 'curl localhost:9/a -d t=x' }, /no service publishes port 9; write localhost:8080 \(web\)/],
  [{ write: 'curl localhost:8080/a' }, /no text that could carry a mark/],
  [{ write: 'curl localhost:8080/a -d t=$NOT_SET_HERE' }, /NOT_SET_HERE is not set/],
])('refuses %j', (given, message) => {
  expect(() => pasted(given)).toThrow(message);
});

test('hides a key that is written in groups', () => {
  expect(JSON.stringify(pasted({ write: 'curl localhost:8080/a?l=7GK2M-QW9ZP-4HX8D -d t=x' }))).not.toContain('QW9ZP');
});

test('lists the values that stay, and hides no ordinary one', () => {
  const body = '{"due":"2024-01-05T10:00:00.000Z","kind":"getUserById","p":"Pw9a8s7d6f5g"}';
  const write = `curl localhost:8080/oauth2?hash=sha256 -A Mozilla/5.0 -H 'X-Shop: strengths' --json '${body}'`;
  expect(pasted({ write })?.notes).toContain(
    'These values stay in shop.yaml, so check that none is secret: due=2024-01-05T10:00:00.000Z, kind=getUserById, x-shop=strengths, hash=sha256, oauth2.',
  );
});

const long = (unit: string): string => unit.repeat(100_000 / unit.length);
const many = (text: (at: number) => string): string =>
  JSON.stringify(Array.from({ length: 3000 }, (_, at) => ({ t: text(at) })));

test.each([
  ['letters', `-d ${long('a')}`],
  ['a name', `-d 'a=b&${long('a-')}'`],
  ['switches', `-d t=x -${long('sS')}`],
  ['a tag', `-d '<${long('a')}' --url-query t=x`],
  ['a password', `-d t=x -u ann:${long('a1')}`],
  ['a form', `-F 't=${long('a ')};type=text/plain'`],
  ['an open string', `-d '["${long(String.raw`\"`)}'`],
  ['texts', `--json '${many((at) => `note ${at}`)}'`],
  ['tokens', `--json '${many((at) => `a1b2c3d4e5f${at}`)}'`],
])('a long line with %s takes no quadratic time', (_, words) => {
  const before = process.cpuUsage();
  expect(pasted({ write: `curl localhost:8080/a ${words}` })?.service).toBe('web');
  expect(process.cpuUsage(before).user).toBeLessThan(3_000_000);
});

import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { curlLine, secretsFolder } from '#definitions';
import { suiteFolder } from '#foundation/testing';
import { type GivenLines, pastedLines } from './pasted-lines.ts';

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
  [{ read: 'curl localhost:8080/a' }, /--read needs --write/],
])('refuses %j', (given, message) => {
  expect(() => pasted(given)).toThrow(message);
});

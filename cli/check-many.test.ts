import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { callBallotproof } from './testing/call-ballotproof.ts';

const directory = suiteFolder('ballotproof-many-');

const history = (type: string, seen: number): string =>
  [
    { process: 0, type: 'invoke', f: 'write', value: 1 },
    { process: 0, type: 'ok', f: 'write', value: 1 },
    { process: 0, type: 'invoke', f: 'read', value: null },
    { process: 0, type, f: 'read', value: seen },
  ]
    .map((event) => `${JSON.stringify(event)}\n`)
    .join('');

const contents = {
  valid: history('ok', 1),
  invalid: history('ok', 2),
  unknown: history('info', 1),
  refused: '{"a"\n{\n',
};
const pathOf = (name: string): string => join(directory, name);
for (const [name, content] of Object.entries(contents)) writeFileSync(pathOf(name), content);

test.each([
  ['valid valid', 0],
  ['valid unknown valid', 2],
  ['unknown refused valid', 254],
  ['refused invalid unknown', 1],
])('the files %s get a line each, and the status %i', async (words, worst) => {
  const names = words.split(' ');
  const { status, stdout, stderr } = await callBallotproof('check', ...names.map(pathOf));
  expect([status, stderr]).toEqual([worst, '']);
  expect(stdout.trimEnd().split('\n')).toEqual([
    ...names.map((name) => expect.stringMatching(`^${name.toUpperCase()} +${pathOf(name)}:`)),
    expect.stringMatching(`^${names.length} histories: `),
  ]);
});

test('--json has a line for a missing file, a compressed one and a stored run', async () => {
  writeFileSync(pathOf('invalid.gz'), gzipSync(contents.invalid));
  cpSync(join(import.meta.dirname, '../testdata/run-version-1'), pathOf('run'), { recursive: true });
  const { status, stdout } = await callBallotproof('check', '--json', ...['absent', 'invalid.gz', 'run'].map(pathOf));
  expect(status).toBe(1);
  expect(
    stdout
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line)),
  ).toMatchObject([
    { path: pathOf('absent'), exitStatus: 254, error: expect.stringContaining('does not exist') },
    { path: pathOf('invalid.gz'), exitStatus: 1, verdict: { kind: 'invalid' } },
    { path: pathOf('run'), exitStatus: 0, verdict: 'valid' },
  ]);
});

test.each([
  ['--model regster', 'unknown model "regster"'],
  ['--model ./absent.mjs', 'is not a JavaScript or TypeScript file that exists'],
  ['--time-limit soon', '--time-limit'],
  ['--html page.html', '--html writes the violation of one history'],
  ['- /dev/stdin', 'standard input can be read only once'],
])('%s is refused once for all files', async (options, words) => {
  const { status, stdout, stderr } = await callBallotproof(
    'check',
    pathOf('valid'),
    pathOf('invalid'),
    ...options.split(' '),
  );
  expect([status, stdout, stderr.trimEnd().split('\n')]).toEqual([254, '', [expect.stringContaining(words)]]);
});

import {
  cpSync,
  mkdirSync,
  mkdtempDisposableSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { casesNamed, secondsMax } from './cases.ts';
import { projectDirectory } from './testing/shell.ts';

const acceptance = (args: readonly string[], root = projectDirectory) =>
  execa(
    process.execPath,
    ['--import', `data:text/javascript,${clock}`, join(root, 'dev/acceptance/main.ts'), ...args],
    { reject: false },
  );

test('--list shows the named cases without the excepted ones', async () => {
  const { stdout } = await acceptance(['--list', 'compose', 'races', '--except', 'compose-endings']);
  expect(stdout.match(/^\S+/gm)).toEqual(['compose-features', 'races', 'Planned']);
});

test.each([
  ['mutants-docker', 'there is no case "mutants-docker". "npm run acceptance -- --list" lists the cases.'],
  ['25', 'there is no case "25".'],
  ['--except 25', 'there is no case "25".'],
  ['races --except races', '--except leaves no case.'],
  ['--short', "Unknown option '--short'."],
])('"%s" is refused in one line', async (words, sentence) => {
  const { exitCode, stderr } = await acceptance(words.split(' '));
  expect([exitCode, stderr.split('\n')]).toEqual([254, [expect.stringContaining(sentence)]]);
});

/** In place of Vitest, it passes `races`, fails `roles`, hangs in `fuzzers` until the time is up, and dies in any other case. */
const vitest = `#!/bin/sh
case $4 in
  */races.*) echo '{"passed":3,"failed":0,"skipped":0}' >"$BALLOTPROOF_TEST_COUNTS" ;;
  */roles.*) echo '{"passed":1,"failed":2,"skipped":0}' >"$BALLOTPROOF_TEST_COUNTS"; printf 'noise\\n⎯⎯ Failed Tests\\nwhy\\n'; exit 1 ;;
  */fuzzers.*) sh -c 'trap "echo ended >>events; exit" TERM; kill -USR2 $0; while :; do sleep 1; done' $PPID & wait ;;
  *) kill -KILL $$ ;;
esac`;

/** Replaces the timer of `fuzzers`, so that its time is up at SIGUSR2. */
const limitMs = secondsMax(casesNamed('fuzzers')[0] ?? expect.unreachable()) * 1000;
const clock = `const real = setTimeout;
globalThis.setTimeout = (call, ms) => { if (ms === ${limitMs}) process.on('SIGUSR2', call); return real(call, ms); };`;

function projectWithStubs(): Disposable & Readonly<{ path: string }> {
  const copy = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-acceptance-'));
  mkdirSync(join(copy.path, 'node_modules/.bin'), { recursive: true });
  for (const path of ['package.json', 'dev/acceptance'])
    cpSync(join(projectDirectory, path), join(copy.path, path), { recursive: true });
  for (const path of ['foundation', 'node_modules/execa'])
    symlinkSync(join(projectDirectory, path), join(copy.path, path));
  writeFileSync(join(copy.path, 'node_modules/.bin/vitest'), vitest, { mode: 0o755 });
  mkdirSync(join(copy.path, 'bin'));
  const command = `(await import('node:fs')).appendFileSync('${copy.path}/events', process.argv[2]);`;
  writeFileSync(join(copy.path, 'bin/ballotproof.mjs'), command);
  return copy;
}

test('a case that does not finish in time is stopped, is cleaned up, and fails', async () => {
  using copy = projectWithStubs();
  const { exitCode, stdout } = await acceptance(['races', 'fuzzers'], copy.path);
  expect([exitCode, ...stdout.split('\n').slice(-4)]).toEqual([
    1,
    'Passed: races',
    'Not finished: fuzzers',
    'Reproduce: npm run acceptance -- fuzzers',
    '3 passed, 1 failed',
  ]);
  expect(readFileSync(join(copy.path, 'events'), 'utf8')).toBe('ended\nclean');
});

test('a case that fails or dies stops no other, and the end says how to run them again', async () => {
  using copy = projectWithStubs();
  const { exitCode, stdout } = await acceptance(['arm64', 'races', 'roles'], copy.path);
  expect(stdout).toMatch(/passed +races .*: 3 passed, 0 failed$/m);
  expect(stdout).toMatch(/FAILED +roles .*\n⎯⎯ Failed Tests\nwhy\nLog: .*roles\.log$/m);
  expect([exitCode, ...stdout.split('\n').slice(-2)]).toEqual([
    1,
    'Reproduce: npm run acceptance -- arm64 roles',
    '4 passed, 3 failed',
  ]);
  const kept = readdirSync(/Files: (.*)/.exec(stdout)?.[1] ?? '');
  expect(kept).toEqual(['arm64', 'arm64.log', 'races.log', 'roles', 'roles.log']);
});

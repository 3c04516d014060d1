import { existsSync, globSync, statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { execa } from 'execa';
import { changedFiles } from './changed-files.ts';
import { chooseTests } from './choose-tests.ts';
import { committedTimes } from './test-times.ts';

// `npm run quick [-- PATH...]`: checks a change within a minute. One core runs the tools, and the other one the tests.

const root = join(import.meta.dirname, '../..');
const exclude = ['**/node_modules', '**/store', 'dist'];
const namesMax = 15;

const given = process.argv.slice(2);
const changed = given.length > 0 ? given.flatMap(filesAt) : changedFiles(root);
const tests = globSync('**/*.test.{ts,mjs}', { cwd: root, exclude });
const { chosen, leftOut } = chooseTests(changed, tests, committedTimes(root));
console.log(`Changed files: ${changed.length}. Test files to run: ${chosen.length} of ${tests.length}.`);

const failed: string[] = [];
const paths = chosen.map((file) => join(root, file));
await Promise.all([
  checkSources(),
  check(
    'tests',
    'vitest run --maxWorkers 1 --reporter minimal --reporter ./dev/scripts/closing-line-reporter.ts',
    paths,
  ),
]);

if (leftOut.length > 0) console.log('These tests are near the change, and were left out for their time:');
for (const file of leftOut.slice(0, namesMax)) console.log(`  ${commandFor(file)}`);
if (leftOut.length > namesMax) console.log(`  and ${leftOut.length - namesMax} more in the same folders`);
console.log(failed.length === 0 ? 'The quick checks passed.' : `The quick checks failed: ${failed.join(', ')}.`);
process.exitCode = failed.length === 0 ? 0 : 1;

async function checkSources(): Promise<void> {
  const present = changed.filter((file) => existsSync(join(root, file)));
  const code = present.filter((file) => /\.(ts|[cm]?js)$/.test(file));
  await check(
    'format',
    'biome check --error-on-warnings --no-errors-on-unmatched --files-ignore-unknown=true',
    present,
  );
  // A change can break the types of any other file.
  await check('types', 'tsc --singleThreaded -p', ['.']);
  await check('lint', 'oxlint --type-aware --deny-warnings --no-error-on-unmatched-pattern --threads 1', code);
}

async function check(name: string, command: string, files: readonly string[]): Promise<void> {
  if (files.length === 0) return;
  const [program = '', ...args] = command.split(' ');
  const options = { cwd: root, env: { GOMAXPROCS: '1', GOGC: '200' }, all: true, reject: false } as const;
  const result = await execa(program, [...args, ...files], options);
  console.log(`${name}: ${result.failed ? 'failed' : 'passed'} after ${Math.round(result.durationMs / 1000)} s`);
  if (result.failed) failed.push(name);
  // Of tests that passed, only the skips and the totals are shown.
  const shown = result.failed
    ? result.all || result.shortMessage
    : /^(Tests were skipped|\d+ passed,)[^]*/m.exec(result.stdout)?.[0];
  if (shown !== undefined) console.log(shown);
}

function filesAt(word: string): string[] {
  const path = resolve(process.env['INIT_CWD'] ?? '.', word);
  if (!existsSync(path)) {
    console.error(`${word} does not exist. Usage: npm run quick [-- PATH...]`);
    process.exit(254);
  }
  const inside = statSync(path).isDirectory() ? globSync('**/*.*', { cwd: path, exclude }) : [''];
  return inside.map((file) => relative(root, join(path, file)));
}

function commandFor(file: string): string {
  const acceptanceCase = /([^/]+)\.acceptance\.test/.exec(file)?.[1];
  if (acceptanceCase !== undefined) return `npm run acceptance -- ${acceptanceCase}`;
  return `npm ${file.includes('.long.') ? 'run test:long' : 'test'} -- ${file}`;
}

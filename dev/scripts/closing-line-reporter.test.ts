import { spawn } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';

// Each test runs vitest on a separate project with the given files.
const projectRoot = join(import.meta.dirname, '../..');
const good = `import { test } from 'vitest'; test('good', () => {});`;
const bad = `import { test } from 'vitest'; test('bad', () => { throw new Error('bad'); });`;
const skipped = `import { test } from 'vitest'; test.skip('skipped', () => {});`;
const notImportable = `import './there-is-no-such-file.js';`;
const lateError = `import { test } from 'vitest'; test('good', () => { Promise.reject(new Error('late')); });`;
const badHook = `import { beforeAll, describe, test } from 'vitest';
  describe('suite', () => { beforeAll(() => { throw new Error('hook'); }); test('never run', () => {}); });`;
let root = '';

beforeEach(() => {
  root = testFolder('ballotproof-reporter-');
  mkdirSync(join(root, 'node_modules'));
  symlinkSync(join(projectRoot, 'node_modules/vitest'), join(root, 'node_modules/vitest'));
});

test.each([
  { what: 'a good test', files: { good }, line: '1 passed, 0 failed', status: 0 },
  {
    what: 'a good, a bad and a skipped test',
    files: { good, bad, skipped },
    line: '1 passed, 1 failed, 1 skipped',
    status: 1,
  },
  {
    what: 'a file that does not import, a hook that fails and an error outside its tests',
    files: { notImportable, badHook, lateError },
    line: '1 passed, 3 failed, 1 skipped',
    status: 1,
  },
])('a run with $what ends with: $line', async ({ files, line, status }) => {
  for (const [name, source] of Object.entries(files)) writeFileSync(join(root, `${name}.test.js`), source);
  const run = await vitestRun();
  expect(run.lines.at(-1)).toBe(line);
  expect(run.status).toBe(status);
});

test('in CI a skip fails the run unless it is listed, and the slowest files are named', async () => {
  mkdirSync(join(root, 'checker'));
  writeFileSync(join(root, 'checker/corpora.test.ts'), skipped);
  writeFileSync(join(root, 'other.test.js'), skipped);
  const { lines, status } = await vitestRun('fail');
  expect([lines.at(-1), status]).toEqual(['0 passed, 1 failed, 1 skipped', 1]);
  expect(lines).toContainEqual(expect.stringContaining('FAIL  other.test.js > skipped: skipped.'));
  expect(lines).toContainEqual(expect.stringMatching(/^ +\d+\.\d s {2}other\.test\.js$/));
});

test('a missing need skips its tests and their hooks, and the run ends with the remedy', async () => {
  const tags = [{ name: 'saw', skip: true, description: 'buy a saw' }, { name: 'glue' }, { name: 'axe', skip: true }];
  writeFileSync(join(root, 'vitest.config.mjs'), `export default ${JSON.stringify({ test: { tags } })};`);
  const source = `${badHook.replace("'suite',", "'suite', { tags: ['saw', 'glue'] },")}
    test('late', ({ skip }) => skip('saw'));
    test('good', { tags: ['glue'] }, () => {});`;
  writeFileSync(join(root, 'needs.test.js'), source);
  const { lines, status } = await vitestRun();
  expect([...lines.slice(-2), status]).toEqual(['  saw (2 tests): buy a saw', '1 passed, 0 failed, 2 skipped', 0]);
});

function vitestRun(skips = ''): Promise<{ lines: string[]; status: number | null }> {
  const reporter = join(import.meta.dirname, 'closing-line-reporter.ts');
  const env = { ...process.env, BALLOTPROOF_SKIPS: skips, BALLOTPROOF_TEST_COUNTS: undefined };
  return new Promise((resolve) => {
    const args = [join(projectRoot, 'node_modules/vitest/vitest.mjs'), 'run', '--root', root];
    const child = spawn(process.execPath, [...args, '--reporter=default', `--reporter=${reporter}`], { env });
    let output = '';
    child.stdout.on('data', (text: Buffer) => {
      output += text.toString();
    });
    child.on('close', (status) => resolve({ lines: output.trimEnd().split('\n'), status }));
  });
}

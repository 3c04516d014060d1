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

test('a failed test or hook shows its commands, its seed and the end of its logs, although its folder is gone', async () => {
  const setupFiles = join(projectRoot, 'foundation/testing/set-up-worker.ts');
  const settings = {
    setupFiles,
    isolate: false,
    maxWorkers: 1,
    experimental: { viteModuleRunner: false, nodeLoader: false },
  };
  writeFileSync(join(root, 'vitest.config.mjs'), `export default ${JSON.stringify({ test: settings })};`);
  const script = `echo '{"seed":'$1} > plan.json; mkdir n1; seq $1 > n1/node.log; echo out $1; echo error $1 >&2; exit 3`;
  writeFileSync(join(root, 'run.sh'), script);
  const start = `import { execFile } from 'node:child_process'; import { mkdtempDisposableSync } from 'node:fs';
    import { beforeAll, describe, test } from 'vitest';
    async function run(seed) {
      using folder = mkdtempDisposableSync(import.meta.dirname + '/run-');
      await new Promise((end) => execFile('sh', ['../run.sh', seed], { cwd: folder.path }, end));
      if (seed > 1) throw new Error('bad');
    }`;
  writeFileSync(join(root, 'a.test.mjs'), `${start} test('good', () => run(1)); test('bad', () => run(5000));`);
  writeFileSync(
    join(root, 'b.test.mjs'),
    `${start} describe('s', () => { beforeAll(() => run(7000)); test('t', () => {}); });`,
  );
  const { lines } = await vitestRun();
  for (const [name, seed] of [
    ['a.test.mjs > bad', 5000],
    ['b.test.mjs', 7000],
  ] as const) {
    expect(lines.join('\n')).toContain(
      `${name}:\n$ sh ../run.sh ${seed} (status 3)\n  | out ${seed}\n  | error ${seed}\nSeed ${seed}:`,
    );
    expect(lines).toContain(`  | ${seed}`);
    expect(lines).not.toContain(`  | ${seed - 100}`);
  }
  expect(lines.at(-1)).toBe('1 passed, 2 failed, 1 skipped');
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

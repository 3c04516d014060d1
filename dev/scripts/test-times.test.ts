import { mkdirSync, mkdtempDisposableSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { committedTimes, recordTime, renewTimes } from './test-times.ts';

const vitest = join(import.meta.dirname, '../../node_modules/vitest');
const config = `const { default: Reporter } = await import(${JSON.stringify(join(import.meta.dirname, 'closing-line-reporter.ts'))});
const { SlowestFirst } = await import(${JSON.stringify(join(import.meta.dirname, 'slowest-first.ts'))});
export default { test: { maxWorkers: 1, isolate: false, reporters: [new Reporter()], sequence: { sequencer: SlowestFirst } } };`;

test('a run starts with the unknown and the slowest files, and the renewal takes the times of those that passed', async () => {
  using project = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-times-'));
  const root = project.path;
  for (const folder of ['dev/scripts', 'node_modules']) mkdirSync(join(root, folder), { recursive: true });
  symlinkSync(vitest, join(root, 'node_modules/vitest'));
  writeFileSync(join(root, 'vitest.config.mjs'), config);
  const before = { 'failing.test.js': 2000, 'gone.test.js': 1, 'quick.test.js': 1000, 'slow.test.js': 3000 };
  writeFileSync(join(root, 'dev/scripts/test-times.json'), JSON.stringify(before));
  for (const name of ['failing', 'new', 'quick', 'slow']) {
    const source = `import { appendFileSync } from 'node:fs'; import { expect, test } from 'vitest';
      test('it', () => { appendFileSync('order', '${name} '); expect('${name}').not.toBe('failing'); });`;
    writeFileSync(join(root, `${name}.test.js`), source);
  }
  recordTime(root, 'slow.test.js', 4000);

  const env = { BALLOTPROOF_TEST_COUNTS: undefined };
  const args = [join(vitest, 'vitest.mjs'), 'run', '--configLoader', 'native'];
  const { all } = await execa(process.execPath, args, { cwd: root, env, all: true, reject: false });
  expect(all).toMatch(/^3 passed, 1 failed$/m);
  expect(readFileSync(join(root, 'order'), 'utf8')).toBe('new slow failing quick ');

  expect(renewTimes(root)).toContain('4 test files. 3 of them were measured');
  const measured = expect.toSatisfy((seconds: number) => seconds < 1000);
  expect(committedTimes(root)).toEqual({
    'failing.test.js': 2000,
    'new.test.js': measured,
    'quick.test.js': measured,
    'slow.test.js': measured,
  });
});

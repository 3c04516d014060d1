import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from './testing/call-ballotproof.ts';

const examples = join(import.meta.dirname, '../examples/systems');
const secret = 'BALLOTPROOF_TEST_TOKEN';
let folder: string;
beforeEach(() => {
  folder = testFolder('ballotproof-own-system-');
});
afterEach(() => {
  delete process.env[secret];
});

function run(system: string): ReturnType<typeof callBallotproof> {
  const faults = ['--nemesis', 'kill@n3', '--nemesis-interval', '6', '--time-limit', '6'];
  const place = ['--environment', 'docker', '--seed', '1', '--store', join(folder, 'store')];
  return callBallotproof('run', 'register', '--system', system, ...faults, ...place, '--json');
}

test('a command that exits immediately is reported with its redacted log', { tags: ['docker'] }, async () => {
  const text = readFileSync(join(examples, 'my-kv.yaml'), 'utf8')
    .replace('./my-kv', join(examples, 'my-kv'))
    .replace('exec python3 /server.py', `echo "{${secret}}"; exec python3 /sever.py`);
  const path = join(folder, 'broken.yaml');
  writeFileSync(path, `secrets: [${secret}]\n${text}`);
  process.env[secret] = 'swordfish';
  const { status, stderr } = await run(path);
  expect(stderr).toContain(`[${secret}]`);
  const files = globSync('store/**/*', { cwd: folder, withFileTypes: true }).filter((entry) => entry.isFile());
  const kept = files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8')).join('\n');
  expect(kept).toContain(`[${secret}]`);
  expect(`${stderr}${kept}`).not.toContain('swordfish');
  expect(status, stderr).toBe(254);
  expect(stderr).toMatch(
    /\nbroken: n\d exited with status 2 before it was ready\. .*can't open file '\/sever\.py'.*node\.log\)\n$/,
  );
});

import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { runCommand } from '#harness/nightly';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import { compactingStore } from '../testing/compacting-store.ts';
import { tinyStore } from '../testing/tiny-store.ts';

// The tutorial runs the test file that a replay has written.
describe('a test file', { tags: ['simulator', 'python3', 'cc'], timeout: 300_000 }, () => {
  const written = (folder: string, place: string): string => {
    const path = join(folder, 'test.yaml');
    const step = `{ fault: crash, at: ${place}, strikeWithin: 5s }`;
    writeFileSync(path, `system: compacting.yaml\noptions: { nemesis-interval: 0.3 }\nrounds: 1\nsteps: [${step}]\n`);
    return path;
  };

  test('fails on the bug, passes on the fix, and is unknown if its function has another name', async () => {
    using store = compactingStore(callBallotproof);
    const path = written(store.folder, 'function=save_values');
    const on = async (build: string): Promise<string> => {
      const { status, stdout } = await store.call('retest', path, '--set', `build=${build}`, '--seeds', '1');
      return `${status} ${unwrapped(stdout)}`;
    };
    expect(await on('buggy')).toMatch(/^1 INVALID: .*run 1 failed/);
    expect(await on('fixed')).toMatch(/^0 VALID: /);
    expect(await on('renamed')).toMatch(/^2 UNKNOWN: .*step 1 \(crash\) took no effect.*function=save_values/);
    expect(await on('missing')).toMatch(/^2 UNKNOWN: .*a run ended unknown/);
    appendFileSync(path, 'checks: assertion the journal is sorted\n');
    expect(await on('fixed')).toMatch(/^2 UNKNOWN: .*no run made the check "assertion the journal is sorted"/);
    const before = readFileSync(path, 'utf8');
    expect((await store.call('export', store.folder, '--test', path)).stderr).toContain('the file exists');
    expect(readFileSync(path, 'utf8')).toBe(before);
  });

  test('follows a call whose function was inlined', async () => {
    using store = compactingStore(callBallotproof);
    const path = written(store.folder, 'write of data/journal in put < append < serve < main');
    const { stdout } = await store.call('retest', path, '--set', 'build=fixed', '--seeds', '1');
    expect(unwrapped(stdout)).toMatch(
      /^VALID: .*\n.*step 1 waited at "write of data\/journal in append < serve < main/,
    );
  });

  test('is unknown if no run enters a function that it records, unless the build lacks that', async () => {
    using store = compactingStore(callBallotproof);
    const reaching = async (code: string): Promise<string> => {
      const path = written(store.folder, 'function=save_values');
      appendFileSync(path, `reached: { code: [${code}] }\n`);
      return unwrapped((await store.call('retest', path, '--set', 'build=fixed', '--seeds', '1')).stdout);
    };
    expect(await reaching('function=never_called')).toMatch(/^UNKNOWN: .*"function=never_called", and no run does/);
    expect(await reaching('function=compact, function=gone')).toMatch(/^VALID: [^;]*\nNot tested: function=gone \(/);
  });

  test('goes on without a step that provokes a known bug, unless it records that bug', async () => {
    using store = tinyStore(callBallotproof);
    const path = join(store.folder, 'test.yaml');
    const definition = store.build('project', ['crashesAtStart']);
    writeFileSync(path, `system: ${definition}\nrounds: 1\nsteps: [pause, { fault: kill, afterHeal: true }]\n`);
    const retest = async (...words: readonly string[]): Promise<string> =>
      unwrapped((await store.call('retest', path, '--seeds', '1', ...words)).stdout);
    const [{ findings, violations }] = JSON.parse(await retest('--json')).files;
    appendFileSync(definition, `known: [{ fingerprint: "${findings[0].fingerprint}", ticket: ABC-12 }]\n`);
    expect(await retest()).toMatch(/^VALID: .*\nNot tested: step 2 \(kill\), because of ABC-12/);
    appendFileSync(path, `failure: ${JSON.stringify(violations[0].kind)}\n`);
    expect(await retest()).toMatch(/^INVALID: .*in the recorded way/);
  });

  test('gives a night its finding', async ({ signal }) => {
    using store = compactingStore(callBallotproof);
    const command = `retest ${written(store.folder, 'function=save_values')}`;
    const request = { command, seed: 1, store: join(store.folder, 'night'), known: [], timeLimitMs: 240_000, signal };
    expect(await runCommand(request)).toMatchObject({
      verdict: 'invalid',
      standing: 'new',
      fingerprint: expect.any(String),
    });
  });
});

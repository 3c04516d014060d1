import { cpSync, readdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readHistory } from '#checker';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { runFiles } from '#harness/stored';
import { startBallotproof } from '../testing/start-ballotproof.ts';

// documented-steps.long.test.ts explains a failure of the same store, as the tutorial does.
test('a simulated store is hunted, replayed and stopped exactly, and a changed program is noticed', {
  tags: ['simulator', 'python3'],
}, async () => {
  const folder = testFolder('exact-search-');
  for (const name of ['cached-kv', 'cached-kv.yaml']) {
    cpSync(join(import.meta.dirname, '../../examples/systems', name), join(folder, name), { recursive: true });
  }
  const store = join(folder, 'store');
  const call = (...args: string[]) => startBallotproof(...args, '--store', store).ended;
  const stored = (): readonly string[] => readdirSync(join(store, 'tries', 'register'));

  // While n1 is down, n2 answers from its cache.
  const options =
    '--environment sim --nodes 2 --nemesis kill@n1 --nemesis-interval 1 --rate 40 --seed 1 --workers 1 --no-explain';
  const hunt = await call('hunt', '--system', join(folder, 'cached-kv.yaml'), ...options.split(' '));
  expect([hunt.status, hunt.stderr]).toEqual([1, expect.stringContaining('invalid (a second run was the same)')]);
  expect(hunt.stdout).toMatch(/^Reproduce: npx ballotproof run register --environment sim .* --seed \d+/m);
  expect(stored()).toHaveLength(1);

  const failed = runFiles(realpathSync(join(store, 'latest')));
  const { ops } = await readHistory(failed.history);
  const same = await call('replay', failed.directory);
  expect([same.status, same.stdout]).toEqual([1, expect.stringMatching(/^INVALID: the same run: /)]);

  const untilMs = Math.floor((ops.findLast(({ type }) => type === 'invoke')?.timeNs ?? 0) / 1e6) - 1;
  const stopped = await call('replay', failed.directory, '--until', `${untilMs}ms`, '--json');
  const { directory, isSame } = JSON.parse(stopped.stdout);
  expect([stopped.status, isSame, readdirSync(directory)]).toEqual([0, true, ['history.jsonl', 'nodes']]);
  const before = ops.filter(({ timeNs }) => timeNs < untilMs * 1e6);
  expect((await readHistory(join(directory, 'history.jsonl'))).ops).toEqual(expect.arrayContaining(before));
  expect(readdirSync(join(directory, 'nodes/n1/data'))).toContainEqual(expect.stringMatching(/^value-/));
  expect(readdirSync(join(directory, 'nodes/n1'))).not.toContain('assertions'); // they may have secrets
  const late = await call('replay', failed.directory, '--until', '1h');
  expect([late.status, late.stderr]).toEqual([254, expect.stringContaining('the run had ended by then')]);

  const server = join(folder, 'cached-kv/server.py');
  writeFileSync(server, readFileSync(server, 'utf8').replace('return cache[key]', 'return 504, "no response"'));
  const fixed = await call('replay', failed.directory, '--tries', '2');
  expect([fixed.status, unwrapped(fixed.stdout)]).toEqual([2, expect.stringContaining('did not come back in 2 runs')]);
  expect(unwrapped(fixed.stdout)).toMatch(/^UNKNOWN: not a repetition: [^]*\n {2}stored: at .*\n {2}new: +at /);
  expect(unwrapped(fixed.stdout)).toContain('server.py has changed');
});

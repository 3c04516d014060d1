import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import { startBallotproof } from '../testing/start-ballotproof.ts';

/** The clients keep the data, so only the end of the node can fail a run. */
const definition = (script: string): string => `const values = new Map();
  const perform = async (f, value, key) => (f === 'write' ? void values.set(key, value) : (values.get(key) ?? null));
  export default {
    nodes: 1,
    process: () => 'exec sh ${script}',
    ready: async () => true,
    without: ['cas'],
    workloads: { register: () => ({ perform }) },
  };`;

test('retest runs the old program, although its files have been changed or removed', {
  tags: ['simulator', 'python3'],
}, async () => {
  const folder = testFolder('retest-');
  vi.stubEnv('XDG_CACHE_HOME', join(folder, 'cache'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
  });
  const [system, script, parts, store] = ['store.mjs', 'node.sh', 'parts', 'store'].map((name) =>
    join(folder, name),
  ) as [string, string, string, string];
  mkdirSync(parts);
  writeFileSync(system, definition(script));
  writeFileSync(script, `sleep 0.5; [ -f ${parts}/bug.sh ] && . ${parts}/bug.sh; exec sleep 999`);
  writeFileSync(join(parts, 'bug.sh'), 'kill -SEGV $$');
  const options = '--environment sim --nemesis none --time-limit 1 --rate 20 --seed 1'.split(' ');
  expect((await startBallotproof('run', '--system', system, ...options, '--store', store).ended).status).toBe(1);
  const retest = () => startBallotproof('retest', join(store, 'latest'), '--seeds', '1', '--store', store).ended;

  writeFileSync(script, 'exec sleep 999');
  rmSync(parts, { recursive: true });
  expect(await retest()).toMatchObject({
    status: 2,
    stdout: expect.stringContaining('failed 1 of 1 before, 0 of 1 now'),
  });
  expect(existsSync(parts)).toBe(false);

  rmSync(join(folder, 'cache'), { recursive: true });
  expect(await retest()).toMatchObject({ status: 254, stderr: expect.stringContaining('the old program is gone') });
});

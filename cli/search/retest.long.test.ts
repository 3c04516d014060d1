import { existsSync, mkdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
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
  expect(await retest()).toMatchObject({
    status: 2,
    stdout: expect.stringContaining('did not come back in 1 simulation'),
    stderr: expect.stringContaining('the old program is gone'),
  });
});

/** A stored failure of a node that runs `bug`. `build` replaces its program, and `call` gives the run to a command. */
async function failure(environment: string, bug: string) {
  const folder = testFolder('retest-');
  vi.stubEnv('XDG_CACHE_HOME', join(folder, 'cache'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
  });
  const [system, script, store] = [join(folder, 'store.mjs'), join(folder, 'node.sh'), join(folder, 'store')];
  const build = (text: string): void => writeFileSync(script, `sleep 0.5\n${text}\nexec sleep 999`);
  writeFileSync(system, definition(script));
  build(bug);
  const options = `--environment ${environment} --nemesis none --time-limit 1 --rate 20 --seed 1`.split(' ');
  expect((await startBallotproof('run', '--system', system, ...options, '--store', store).ended).status).toBe(1);
  const run = realpathSync(join(store, 'latest'));
  const call = async (words: string): Promise<unknown> => {
    const { stdout, stderr } = await startBallotproof(...words.split(' '), run, '--store', store, '--json').ended;
    return stdout === '' ? stderr : JSON.parse(stdout);
  };
  return { folder, system, run, build, call };
}

const crash = 'kill -SEGV $$';

test('without the old program, a test file decides, or a local build that fails takes its place', {
  tags: ['simulator'],
}, async () => {
  const { folder, system, run, build, call } = await failure('sim', crash);
  rmSync(join(folder, 'cache/ballotproof/programs'), { recursive: true });
  build('');
  const keys = 'workload: register\noptions: { rate: 20, time-limit: 1 }\nsteps: []\nfailed: 9 of 9 runs';
  writeFileSync(join(run, 'test.yaml'), `system: ${system}\n${keys}\n`);
  expect(await call('retest --seeds 1')).toMatchObject({ verdict: 'valid', files: [{ runs: 3 }] });
  build(`${crash} # no fix`);
  expect(await call('retest')).toMatchObject({ outcome: 'still-fails' });
  // Now nothing has changed since the old program.
  expect(await call('retest')).toMatchObject({ outcome: 'still-fails', changed: [] });
  build('');
  expect(await call('retest --seeds 1')).toMatchObject({ before: { same: 1 }, now: { valid: 1 } });
});

test('a failure that only real nodes show is retested there, by its rate', { tags: ['simulator'] }, async () => {
  // A simulation has another date.
  const isReal = `[ $((($(date +%s) - ${Math.floor(Date.now() / 1000)}) / 3600)) = 0 ]`;
  const { folder, build, call } = await failure('process', `${isReal} && [ ! -e $0.lucky ] && ${crash}`);
  const other = join(folder, 'other.mjs');
  writeFileSync(other, definition('-c "exec sleep 999"'));
  expect(await call(`retest --seeds 1 --system ${other}`)).toMatchObject({ outcome: 'too-rare', before: { same: 1 } });
  expect(await call('replay --tries 4')).toMatchObject({ tally: { same: 4 } });
  writeFileSync(join(folder, 'node.sh.lucky'), '');
  expect(await call('retest --seeds 1')).toMatchObject({ sentence: expect.stringContaining('nothing has changed') });
  build('');
  expect(await call('retest')).toMatchObject({ verdict: 'valid', before: { same: 5, tries: 5 }, now: { tries: 4 } });
});

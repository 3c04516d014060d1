import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { NightFiles, readSuite, summarizeNight } from '#harness/nightly/testing';
import { refuseWrongCommands } from './refuse-wrong-commands.ts';
import { callBallotproof } from './testing/call-ballotproof.ts';

const folder = suiteFolder('nightly-');

function suiteWith(text: string): string {
  const path = join(folder, 'suite.yaml');
  writeFileSync(path, `time-limit: 1s\ntests:\n  - hunt\n${text}`);
  return path;
}

test.each([
  ['  - run bank --nemesys kill', "unknown option '--nemesys'"],
  ['  - run bank --nemesis "kill', 'a quote is not closed'],
  ['  - { command: "run bank --nemesis {fault}", fault: ["kill\'"] }', 'a quote is not closed'],
  ["  - retest 'faults/a.yaml", 'a quote is not closed'],
  ['  - run bnak', 'unknown preset "bnak"'],
  ['  - run bank --time-limit 2x', '--time-limit takes'],
  ['  - run bank --seed', 'argument missing'],
  ['  - run bank && run set', 'too many arguments'],
  ['  - run bank --help', 'it only prints a text'],
  ['  - run register --system ./absent.yaml', 'there is no file or system'],
  ['  - run register --quorums absent.json', 'there is no such file'],
  ['  - run bank --environment sim --nemesis starve', 'does not support'],
  ['  - hunt absent.json', 'absent.json cannot be read'],
  ['  - hunt --seeds many', '--seeds takes'],
  ['  - { command: "run bank --nemesis {fault}", fault: [kill, pause, kil] }', '"run bank --nemesis kil": --nemesis'],
  ['controls: [run register --mutant absent]', '--mutant'],
])('a suite with %j is refused before the night begins', async (text, why) => {
  const store = join(folder, 'unused');
  const { status, stderr } = await callBallotproof('nightly', suiteWith(text), '--store', store);
  expect([status, stderr]).toEqual([254, expect.stringMatching(/^\S+suite\.yaml:4: [^\n]+\n$/)]);
  expect(stderr).toContain(why);
  expect(existsSync(store)).toBe(false);
});

test('a shard checks the commands of other shards, but does not load their systems', async () => {
  const check = (command: string): Promise<void> => {
    const suite = readSuite(suiteWith(`  - ${command}`));
    return refuseWrongCommands(suite, suite.tests.slice(0, 1));
  };
  await expect(check('run bnak')).rejects.toThrow('unknown preset');
  await expect(check('run --system ./elsewhere.yaml')).resolves.toBeUndefined();
});

test('the example suite is accepted, whatever this machine can run', async () => {
  const suite = readSuite(join(import.meta.dirname, '../examples/built-in-night.yaml'));
  await expect(refuseWrongCommands(suite, suite.tests)).resolves.toBeUndefined();
});

test('a suite has one test for each test file, and reads them before the night', { tags: ['simulator'] }, async () => {
  const files = join(import.meta.dirname, '../examples/findings/dqlite-*.yaml');
  writeFileSync(join(folder, 'files.yaml'), `tests:\n  - retest ${files}\n  - retest gone.yaml\n`);
  const suite = readSuite(join(folder, 'files.yaml'));
  expect(suite.tests).toHaveLength(3);
  await expect(refuseWrongCommands(suite, suite.tests)).rejects.toThrow(/files.yaml:3: .*there is no such file/);
});

test('the example suite for CI is accepted with the example systems', { tags: ['simulator'] }, async () => {
  const examples = join(import.meta.dirname, '../examples');
  const text = readFileSync(join(examples, 'ci/nightly.yaml'), 'utf8');
  writeFileSync(join(folder, 'ci.yaml'), text.replaceAll('--system ', `--system ${examples}/systems/`));
  const suite = readSuite(join(folder, 'ci.yaml'));
  await expect(refuseWrongCommands(suite, suite.tests)).resolves.toBeUndefined();
});

test('a night that does not start replaces the last night as the newest one, until the next night opens', async () => {
  const store = join(folder, 'store');
  const nights = join(store, 'nights');
  const earlier = NightFiles.create(store, 'tests: [hunt]', new Date(0));
  const results = { records: [], startedAt: '', tookMs: 0 };
  earlier.finish(summarizeNight({ ...results, suite: readSuite(earlier.suitePath) }));

  await callBallotproof('nightly', suiteWith('  - run bnak'), '--store', store);
  const newest =
    readdirSync(nights)
      .toSorted()
      .findLast((name) => name !== 'index.html') ?? '';
  for (const file of [join(newest, 'summary.md'), 'index.html']) {
    expect(readFileSync(join(nights, file), 'utf8')).toMatch(/RED.*the nightly run did not start: .*bnak/s);
  }
  const merged = await callBallotproof('nightly', 'merge', store, '--store', join(folder, 'merged'));
  expect(merged).toMatchObject({ status: 254, stderr: expect.stringContaining('did not start') });

  using _ = NightFiles.claim(store);
  expect(NightFiles.create(store, 'tests: [hunt]', new Date()).earlier.damaged).toEqual([]);
  expect(readdirSync(nights)).not.toContain(newest);
});

import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import type { NightSummary } from '#harness/nightly';
import {
  NightFiles,
  type NightRecord,
  parseShard,
  readSuite,
  summarizeNight,
  testsOfShard,
} from '#harness/nightly/testing';
import { callBallotproof } from './testing/call-ballotproof.ts';

const folder = suiteFolder('ballotproof-nights-');

const common = { kind: 'test', seed: 1, directory: null, reproduce: 'npx ballotproof run set', tookMs: 1 } as const;
const passed: NightRecord = { ...common, command: 'run bank', verdict: 'valid', sentence: 'fine', fingerprint: null };
const failed: NightRecord = { ...common, command: 'run set', verdict: 'invalid', sentence: 'lost', fingerprint: 'f' };

/** A store with one night. A night without records is unfinished. */
function storeWith(shard: string, ...records: readonly NightRecord[]): string {
  const store = mkdtempSync(join(folder, 'store-'));
  const files = NightFiles.create(store, 'tests: [run bank, run set]', new Date());
  const night = {
    suite: readSuite(files.suitePath),
    records,
    startedAt: '',
    tookMs: 2,
  };
  if (records.length > 0) files.finish({ ...summarizeNight(night), shard: parseShard(shard) });
  return store;
}

function merge(...stores: readonly string[]): ReturnType<typeof callBallotproof> {
  return callBallotproof('nightly', 'merge', ...stores, '--json', '--store', join(folder, 'merged'));
}

test('two merged shards equal one nightly run, and failures are logged even if stdout is JSON', async () => {
  const { status, stdout, stderr } = await merge(storeWith('1/2', passed), storeWith('2/2', failed));
  const whole = NightFiles.all(storeWith('1/1', passed, failed))[0]?.summary;
  const { startedAt } = JSON.parse(stdout) as NightSummary;
  expect(JSON.parse(stdout.replaceAll(startedAt, ''))).toEqual(whole);
  expect([status, stderr]).toEqual([
    1,
    expect.stringMatching(/^RED: .*New: +lost.*Page: .*Reproduce: .*run set.*fingerprint: "f"/s),
  ]);
});

test('a missing or unfinished shard fails the merge', async () => {
  const first = storeWith('1/2', passed);
  expect(await merge(first)).toMatchObject({ status: 254, stderr: expect.stringContaining('shard 2/2 is missing') });
  expect(await merge(first, storeWith('2/2'))).toMatchObject({
    status: 254,
    stderr: expect.stringContaining('not finished'),
  });
});

test('a summary that a cache kept from an earlier night is not merged', async () => {
  const cached = storeWith('2/2', passed);
  rmSync(NightFiles.all(cached)[0]?.suitePath ?? '');
  expect(await merge(storeWith('1/2', passed), cached)).toMatchObject({
    status: 254,
    stderr: expect.stringContaining('only the summary of an earlier nightly run'),
  });
});

test('no shard is empty, even with fewer tests than shards', () => {
  const tests = ['a', 'b'].map((command) => ({ command, weight: 1 }));
  expect([1, 2, 3].map((part) => testsOfShard(tests, { part, parts: 3 }))).toEqual([
    [tests[0]],
    [tests[1]],
    [tests[0]],
  ]);
});

test('two nightly runs are shown side by side', async () => {
  const nights = [
    storeWith('1/1', passed),
    storeWith('1/1', passed, { ...failed, systems: [{ name: 'shop', commit: '3f2c1aa+' }] }),
  ];
  const { stdout } = await callBallotproof(
    'compare',
    ...nights.map((store) => NightFiles.all(store)[0]?.directory ?? ''),
  );
  expect(stdout).toMatch(
    /unknown +red +verdict\nnot recorded +commit 3f2c1aa\+ +system shop\n- +new +finding f\nnot run +1 invalid +.*run set\n/,
  );
});

import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from './testing/call-ballotproof.ts';

test('nodes of a long run restart from snapshots, and the verdict needs their archives', async () => {
  const store = testFolder('ballotproof-long-');
  const options = '--environment process --nodes 3 --rate 200 --nemesis kill --nemesis-interval 8 --time-limit 24';
  const run = await callBallotproof('run', 'long', ...options.split(' '), '--seed', '1', '--store', store);
  expect(run.status, `${run.stdout}${run.stderr}`).toBe(0);
  expect(unwrapped(run.stdout)).toContain('Nodes do not record their inputs in a long run');
  const replay = await callBallotproof('replay', join(store, 'latest'));
  expect([replay.status, replay.stderr]).toEqual([254, expect.stringContaining('record no inputs')]);

  const archive = join(store, 'latest/nodes/n1/data/journal.archive');
  expect(existsSync(archive)).toBe(true);
  rmSync(archive, { recursive: true });
  const check = await callBallotproof('check', join(store, 'latest'), '--json');
  expect([check.status, check.stdout]).toEqual([2, expect.stringContaining('its archive has 0 of')]);
});

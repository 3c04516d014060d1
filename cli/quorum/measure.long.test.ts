import { beforeEach, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import type { MeasureResults } from '#rollout';
import { startBallotproof } from '../testing/start-ballotproof.ts';

let store = '';
beforeEach(() => {
  store = testFolder('ballotproof-measure-');
});

const onProcesses = ['--environment', 'process', '--seed', '7'];

test('two of three nodes on processes behave as predicted', { timeout: 120_000 }, async () => {
  const measured = await startBallotproof('quorum', 'measure', '3/2/2', ...onProcesses, '--store', store, '--json')
    .ended;
  const { outcome, rows } = JSON.parse(measured.stdout) as MeasureResults;
  expect(rows.map(({ path, killed, agrees }) => [path, killed?.length, agrees])).toEqual([
    ['classic', 1, true],
    ['classic', 2, true],
    ['leaderChange', 1, true],
    ['leaderChange', 2, true],
    ['leaderCrashed', 1, true],
    ['leaderCrashed', 2, true],
    ['leaderAlive', 1, true],
    ['leaderAlive', 2, true],
  ]);
  expect([measured.status, outcome]).toEqual([0, 'agrees']);
});

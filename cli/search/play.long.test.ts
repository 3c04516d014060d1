import { beforeEach, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { startBallotproof } from '../testing/start-ballotproof.ts';

let store: string;
beforeEach(() => {
  store = testFolder('ballotproof-play-');
});

test('a shrunk scenario is played on real nodes, where it fails too', async () => {
  const onProcess = ['--environment', 'process', '--tries', '3', '--store', store, '--json'];
  const { status, stdout } = await startBallotproof('shrink', '1', '--mutant', 'recovery-in-same-round', ...onProcess)
    .ended;
  expect(status).toBe(1);
  const { played } = JSON.parse(stdout) as {
    played: readonly { verdict: string; convictedBy: string[]; happened: number; of: number }[];
  };
  expect(played).toHaveLength(3);
  const convicted = played.find(({ verdict }) => verdict === 'invalid');
  expect(convicted?.convictedBy).not.toEqual([]);
  // after its steering ends, a node acts on its own timeouts, so later steps may differ from the script
  expect(convicted?.happened).toBeGreaterThan((convicted?.of ?? 0) / 2);
});

test('a scenario that cannot be played on real nodes is rejected with a one-line error', async () => {
  const onProcess = ['--environment', 'process', '--store', store];
  const { status, stderr } = await startBallotproof(
    'shrink',
    'testdata/directed/01-forgetful-promise.json',
    ...onProcess,
  ).ended;
  expect(status).toBe(254);
  expect(stderr).toMatch(/this scenario cannot be played on process: .+\.\n$/);
});

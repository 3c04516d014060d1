import { beforeEach, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { startBallotproof } from './testing/start-ballotproof.ts';

let store: string;
beforeEach(() => {
  store = testFolder('ballotproof-local-reads-');
});

test('processes that serve reads from local state are caught, and the key and nodes are named', async () => {
  const asked = ['--reads', 'local', '--nemesis', 'partition', '--nodes', '5', '--seed', '3'];
  const times = ['--time-limit', '15', '--nemesis-interval', '5'];
  const place = ['--environment', 'process', '--store', store];
  const { status, stdout, stderr } = await startBallotproof('run', ...place, ...asked, ...times).ended;
  expect(unwrapped(stdout), stderr).toMatch(/^INVALID: (?:Stale read on n\d(?: or on n\d)?|Not linearizable): .*r\d+/);
  expect(unwrapped(stdout)).toMatch(
    /^Details: +linearizability: Key "r\d+" is not linearizable: .+ by process \d+ on n\d/m,
  );
  // the sentence may begin with a cas that contradicts the stale read
  expect(unwrapped(stdout)).toMatch(/is not linearizable: .*\bread \S+ by process \d+ on n\d/);
  expect(status).toBe(1);
});

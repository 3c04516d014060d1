import { expect, test } from 'vitest';
import { callBallotproof } from './testing/call-ballotproof.ts';
import { startBallotproof } from './testing/start-ballotproof.ts';

const large = ['explore', '--nodes', '5', '--phase1', '3', '--classic', '3', '--rounds', '3', '--crashes', '2'];

test('an interrupted exploration prints its progress and is not complete', async () => {
  const { child, ended } = startBallotproof(...large);
  const heard = new Promise((resolve) => child.stderr?.once('data', resolve));
  await heard;
  child.kill('SIGINT');
  const { status, stdout, stderr } = await ended;
  expect(stderr).toContain('stopping; interrupt again');
  expect([status, stdout]).toEqual([2, expect.stringContaining('incomplete: interrupted')]);
});

test.each([
  [
    'sizes that are missing',
    ['--nodes', '3'],
    '--phase1 is missing; give --nodes, --phase1, --classic and optionally --fast',
  ],
  [
    'a file in no folder',
    ['--mutant', 'no-k2a', '--out', '/nowhere/way.json'],
    '--out /nowhere/way.json: there is no folder /nowhere.',
  ],
])('rejected before the exploration starts: %s', async (_what, options, line) => {
  const { status, stdout, stderr } = await callBallotproof('explore', ...options);
  expect([status, stdout, stderr.trimEnd()]).toEqual([254, '', expect.stringContaining(line)]);
});

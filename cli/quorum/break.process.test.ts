import { expect, test } from 'vitest';
import { callBallotproof } from '../testing/call-ballotproof.ts';

test.each<readonly [string, readonly string[], RegExp]>([
  ['an impossible size', ['--nodes', '5', '--phase1', '3', '--classic', '3', '--fast', '6'], /from 1 to 5/],
  ['a size that is missing', ['--nodes', '5', '--phase1', '3'], /--classic is missing/],
  ['a file beside sizes', ['examples/grid-2x3.json', '--nodes', '5'], /cannot be combined/],
  ['a schedule that is none', ['--schedule', 'package.json'], /the scenario has the unknown key "name"/],
  ['a sweep on processes', ['--up-to', '4', '--run', '--environment', 'process'], /add --run --environment sim/],
])('%s: one line, and exit status 254', async (_, args, line) => {
  const { status, stdout, stderr } = await callBallotproof('quorum', 'break', ...args);
  expect({ status, stdout }).toEqual({ status: 254, stdout: '' });
  expect(stderr).toMatch(line);
  expect(stderr.trimEnd()).not.toContain('\n');
});

test('safe quorums: there is nothing to break', async () => {
  const { status, stdout } = await callBallotproof(
    'quorum',
    'break',
    '--nodes',
    '5',
    '--phase1',
    '3',
    '--classic',
    '3',
    '--fast',
    '4',
  );
  expect({ status, stdout }).toEqual({ status: 0, stdout: 'N=5 L=3 R=3 F=4 is safe: there is nothing to break.\n' });
});

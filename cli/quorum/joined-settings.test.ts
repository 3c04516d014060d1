import { expect, test } from 'vitest';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import { withJoinedSettings } from './joined-settings.ts';

test.each([
  ['quorum check N=5 L=3 R=3 F=4 --json', ['quorum', 'check', 'N=5 L=3 R=3 F=4', '--json']],
  ['quorum compare N=3 L=2 R=2 N=3 L=3 R=1', ['quorum', 'compare', 'N=3 L=2 R=2', 'N=3 L=3 R=1']],
  ['quorum certify 3/3/1 --today=N=3 L=2 R=2', ['quorum', 'certify', '3/3/1', '--today=N=3 L=2 R=2']],
  ['run --quorums N=3 L=2 R=2 bank', ['run', '--quorums', 'N=3 L=2 R=2', 'bank']],
  ['run --set N=3 R=2', ['run', '--set', 'N=3', 'R=2']],
])('%s has the arguments %j', (line, expected) => {
  expect(withJoinedSettings(line.split(' '))).toEqual(expected);
});

test.each([[['N=5', 'L=3', 'R=3', 'F=4']], [['N=5 L=3 R=3 F=4']], [['f=4,', 'n=5,', 'l=3,', 'r=3']]])(
  'quorum check reads %j like 5/3/3/4',
  async (words) => {
    const expected = await callBallotproof('quorum', 'check', '5/3/3/4', '--json');
    expect(await callBallotproof('quorum', 'check', ...words, '--json')).toEqual({ ...expected, status: 0 });
  },
);

test.each([
  ['N=5 L=3 F=4', 'has no R'],
  ['N=5 L=3 R=3 R=2', 'is not a setting'],
  ['N=5 L=3 R=3 Q=2', 'is not a setting'],
  ['N=5 L=3 R=three', 'is not a setting'],
  ['N=5 L=3 R=3 F=', 'is not a setting'],
  ['N=5 L=6 R=3', 'from 1 to 5'],
])('%s is refused', async (setting, why) => {
  expect(await callBallotproof('quorum', 'check', setting)).toMatchObject({
    status: 254,
    stderr: expect.stringContaining(why),
  });
});

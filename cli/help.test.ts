import { expect, test } from 'vitest';
import { callBallotproof } from './testing/call-ballotproof.ts';

test.each([
  ['', 'systems', 'mutants'],
  ['run', '--system', '--mutant'],
  ['hunt', '--system', '--seed-limit'],
  ['replay', '--tries', '--rows'],
  ['shrink', '--time-limit', '--keep'],
  ['quorum', '-h,', 'change'],
])('"%s --help" begins with %s, and lists %s last, for the built-in node', async (command, first, builtIn) => {
  const { stdout } = await callBallotproof(...command.split(' ').filter(Boolean), '--help');
  const groups = stdout.split('\n\n').filter((text) => /^(?!Arguments)[\w -]+:\n/.test(text));
  expect(groups.find((text) => !/--version|^Kubernetes:/.test(text))).toMatch(new RegExp(`^.*\\n  ${first} `));
  expect(groups.at(-1)).toMatch(new RegExp(`^Built-in node:.*\\n  ${builtIn} `, 's'));
});

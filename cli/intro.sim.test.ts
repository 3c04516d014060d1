import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { callBallotproof } from './testing/call-ballotproof.ts';
import { expectOneScreen, expectShortLines } from './testing/screen-limits.ts';

const short = '--environment sim --nodes 3 --seed 1 --rate 30 --time-limit 9 --nemesis-interval 3';

test.each([
  [
    `${short} --nemesis partition,kill,clock`,
    0,
    /^VALID: [^]*1 clock skew: [^]*quorum claims were checked[^]*not proof[^]*^See it catch a bug: npm start -- --reads local$/m,
  ],
  [
    `${short} --nemesis partition --reads local`,
    1,
    /^INVALID: [^]*a bug on purpose[^]*^Reproduce: npx ballotproof run register --intro .*--reads local/m,
  ],
])('"npm start -- %s" needs no knowledge of Paxos', async (options, expected, answer) => {
  using store = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-intro-'));
  const words = ['run', 'register', '--intro', ...options.split(' '), '--store', store.path];
  const { status, stdout, stderr } = await callBallotproof(...words);
  expect([status, unwrapped(stdout)]).toEqual([expected, expect.stringMatching(answer)]);
  expectOneScreen(stdout);
  expectShortLines(stderr);
  expect(`${stderr}${stdout}`).not.toMatch(/\b[NLRF]=|\bround|instance|acceptor|flexible|Paxos/);
});

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from './testing/call-ballotproof.ts';

const node = join(import.meta.dirname, '../definitions/maelstrom/testing/node.py');

test('a node for Maelstrom also runs as a process, and must not exit', async () => {
  const words = 'maelstrom test --node-count 3 -w echo --time-limit 1 --rate 20 --seed 1 --environment process'.split(
    ' ',
  );
  const places = ['--bin', node, '--store', testFolder('ballotproof-maelstrom-')];
  const valid = await callBallotproof(...words, ...places);
  expect(valid.stdout, valid.stderr).toMatch(/^VALID/);
  expect(unwrapped((await callBallotproof(...words, 'dying', ...places)).stdout)).toMatch(
    /^INVALID: n\d ended by itself .* out of luck\n/,
  );
});

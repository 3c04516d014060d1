import { join } from 'node:path';
import { expect, test } from 'vitest';
import { callBallotproof } from '../testing/call-ballotproof.ts';

const examples = join(import.meta.dirname, '../../examples/systems');

test.each([
  ['my-kv.yaml', 'process', /process/],
  ['my-kv-process.yaml', 'docker', /docker|container/],
])('%s is not checked with --environment %s', async (file, environment, line) => {
  const { status, stdout, stderr } = await callBallotproof(
    'systems',
    'check',
    join(examples, file),
    '--environment',
    environment,
  );
  expect([status, stdout, stderr.trimEnd().split('\n')]).toEqual([254, '', [expect.stringMatching(line)]]);
});

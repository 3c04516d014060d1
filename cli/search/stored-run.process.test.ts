import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startBallotproof } from '../testing/start-ballotproof.ts';

/** Written by version 0.1.0, with a partition, a kill, a pause and a clock fault. */
const stored = join(import.meta.dirname, '../../testdata/run-version-1');

test('a simulated run of version 0.1.0 is replayed by the rules of today, as another run', async () => {
  const { status, stdout } = await startBallotproof('replay', stored).ended;
  expect(stdout.trimEnd().split('\n').at(-1)).toMatch(/^Not a repetition: another version .*; valid\.$/);
  expect(status).toBe(2);
});

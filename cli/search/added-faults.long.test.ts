import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import { buildVotingStore } from '../testing/voting-store.ts';

const options =
  '--environment sim --nemesis kill@one --nemesis-interval 2 --time-limit 2 --rate 10 --op-timeout 1 --seed 1';

test('a crash after a pause of the test of recovery gets that pause as its step', {
  tags: ['simulator', 'cc'],
  timeout: 300_000,
}, async () => {
  const folder = testFolder('ballotproof-added-');
  const definition = buildVotingStore(folder, {
    bug: 'exitsAfterPause',
    lines: 'failoverSeconds: 3\nrecoverySeconds: 3',
  });
  const call = (words: string) => callBallotproof(...words.split(' '), '--store', join(folder, 'store'));

  const { stdout } = await call(`run register --system ${definition} ${options}`);
  expect(unwrapped(stdout)).toMatch(/^INVALID: (n\d) ended[^]*Faults: .* added to test recovery: pause \1/);
  const directory = /^Files: (.*)/m.exec(stdout)?.[1] ?? '';
  for (const file of ['summary.txt', 'report.html'])
    expect(readFileSync(join(directory, file), 'utf8')).toMatch(/Faults that the run has added[^]*pause n\d/);
  expect(readFileSync(join(directory, 'report.svg'), 'utf8')).toContain('paused to test recovery');

  const file = join(folder, 'pause.test.yaml');
  const { failed } = JSON.parse((await call(`export ${directory} --test ${file} --json`)).stdout);
  const { trigger, enough } = JSON.parse(readFileSync(join(directory, 'explanation.json'), 'utf8'));
  expect(trigger.text).toMatch(/^a pause of n\d/);
  expect(enough.steps).toEqual([expect.stringContaining('pause')]);
  expect(readFileSync(file, 'utf8').match(/\b(kill|pause)@/g)).toEqual(['pause@']);
  expect(failed.failed).toBe(failed.runs);
});

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { callBallotproof } from '../../cli/testing/call-ballotproof.ts';

const store = mkdtempSync(join(tmpdir(), 'certify-'));
afterAll(() => rmSync(store, { recursive: true, force: true }));

test('a safe change is tested, along with deliberately broken controls', async () => {
  const asked = ['--environment', 'sim', '--time-limit', '75s', '--store', store, '--json'];
  const { stdout } = await callBallotproof('quorum', 'certify', '5/3/3/4', ...asked);
  const { trials, controls, safety } = JSON.parse(stdout) as Record<
    string,
    readonly { verdict: string; convicted: number }[]
  >;
  expect(safety).toBe('safe');
  expect(trials?.filter(({ verdict }) => verdict === 'invalid')).toEqual([]);
  expect(trials?.map(({ verdict }) => verdict)).toContain('valid');
  expect(controls?.filter(({ convicted }) => convicted > 0).length).toBeGreaterThan(3);
});

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { python } from '../harness/cluster/simulated/testing/simulate.ts';
import { callBallotproof } from './testing/call-ballotproof.ts';

const store = join(import.meta.dirname, '../harness/cluster/injectors/testing/log_store.py');

async function summaryOf(nemesis: string, flaw: string): Promise<string> {
  const folder = testFolder('ballotproof-disk-faults-');
  const system = join(folder, 'store.yaml');
  const process = `ulimit -c 0; exec ${python()} -S ${store} {port} {data} ${flaw}`;
  writeFileSync(
    system,
    JSON.stringify({ nodes: 1, process, register: { read: 'GET /{key}', write: 'PUT /{key}?{value}' } }),
  );
  const options = '--environment sim --seed 1 --rate 30 --time-limit 5 --nemesis-interval 5'.split(' ');
  const { stdout } = await callBallotproof(
    'run',
    'register',
    '--system',
    system,
    '--nemesis',
    nemesis,
    '--store',
    folder,
    ...options,
  );
  return unwrapped(stdout);
}

describe('a store with a preallocated log', { tags: ['simulator', 'python3'] }, () => {
  test.each([
    ['disk:torn', 'strict', /^INVALID: n1 cannot start after a torn write .*incomplete record\n/],
    [
      'disk:torn',
      'none',
      /^VALID[^]*of diary was torn after \d+, which it did not read again, and .* of records was torn/,
    ],
    [
      'disk:flipped',
      'none',
      /^VALID[^]*it does not start\n.*repaired .*the flipped bit in byte \d{1,4} of records on n1/,
    ],
  ])('under %s, with the flaw %s', async (nemesis, flaw, summary) => {
    expect(await summaryOf(nemesis, flaw)).toMatch(summary);
  });
});

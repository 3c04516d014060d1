import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { firstDifference } from '#simulator';
import { nodes, programs, type Simulated, simulate } from './testing/simulate.ts';

/** Each has the cases for one family of system calls, and prints `ok NAME` for each that passes. */
const families = readdirSync(programs).filter((file) => /_cases\.(?:py|sh)$/.test(file));

describe.each(families)('%s', { tags: ['simulator', 'python3'] }, (family) => {
  const source = readFileSync(join(programs, family), 'utf8');
  const cases = Array.from(source.matchAll(/^(?:def )?test_(\w+)\(\)/gm), ([, name]) => name);
  let run: Simulated;
  beforeAll(async () => {
    run = await simulate(family);
  }, 600_000);
  afterAll(() => run?.[Symbol.dispose]());

  test.each(cases)('%s', (name) => {
    const [log = ''] = run.logs;
    const output = new RegExp(`^case ${name}\n([^]*?)(?=^case |(?![^]))`, 'm').exec(log)?.[1];
    expect(output ?? '', JSON.stringify(run.end.reason)).toMatch(new RegExp(`^ok ${name}$`, 'm'));
  });

  test('a second run has the same calls, packets and logs', async () => {
    using again = await simulate(family);
    expect(run.end.reason).toEqual({ kind: 'exited', exit: { code: 0 } });
    expect(firstDifference(run.trace, again.trace, nodes)).toBeNull();
    expect([again.end.hash, again.logs]).toEqual([run.end.hash, run.logs]);
  });
});

import { execFileSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import type { HuntedSystem } from '#harness/search';
import { startBallotproof } from '../testing/start-ballotproof.ts';

const folder = suiteFolder('ballotproof-coverage-');

/** Hunts a store with a bug. At its start, it runs `check` with the first byte of its function `crash`. */
async function hunted(name: string, check: string): Promise<HuntedSystem> {
  const input = `#include <stdio.h>\n#include <stdlib.h>\nvoid crash(void);
    __attribute__((constructor)) static void check(void) { int byte = *(unsigned char *)crash; ${check}; }`;
  const store = join(import.meta.dirname, '../testing/forgetful-store.c');
  execFileSync('cc', ['-g', '-o', join(folder, name), store, '-x', 'c', '-'], { input });
  const definition = join(folder, `${name}.yaml`);
  writeFileSync(
    definition,
    `nodes: 1\nprocess: exec ./${name} {port}\nregister: { read: "GET /{key}", write: "PUT /{key} {value}" }\n`,
  );
  const options =
    'hunt --environment sim --nemesis none --rate 5 --concurrency 1 --seeds 1 --seed 1 --workers 1 --json'.split(' ');
  const { status, stdout, stderr } = await startBallotproof(
    ...options,
    '--system',
    definition,
    '--store',
    join(folder, 'store'),
  ).ended;
  expect(status, stderr).toBe(1);
  return JSON.parse(stdout);
}

describe('a simulated hunt', { tags: ['simulator', 'python3', 'cc'], timeout: 120_000 }, () => {
  test('reports the functions that never ran, and writes the lines to the store', async () => {
    const { coverage } = await hunted('plain', '');
    expect(coverage?.programs).toMatchObject([{ name: 'plain', unit: 'line', neverRan: [{ name: 'crash' }] }]);
    expect(existsSync(coverage?.lcov ?? '')).toBe(true);
  });

  test.each([
    ['refuses', 'if (byte == 0xcc) exit(3)'],
    ['tells', 'fprintf(stderr, "%d\\n", byte)'],
  ])('goes on without coverage if a program reads its own code: %s', async (name, check) => {
    const { coverage, repeats } = await hunted(name, check);
    expect(repeats).toMatchObject({ twice: 1, different: 0 });
    expect(coverage).toEqual({
      programs: [{ name, obstacle: expect.stringContaining('ran differently') }],
      lcov: null,
    });
  });
});

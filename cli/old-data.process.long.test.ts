import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startBallotproof } from './testing/start-ballotproof.ts';
import { buildVotingStore } from './testing/voting-store.ts';

const control = 'run register --environment sim --nemesis quorum:old-data --nemesis-interval 1 --rate 10 --seed 1';

describe('quorum:old-data on a correct store', { tags: ['simulator', 'cc'] }, () => {
  let folder: string;
  let definition: string;
  const run = (system: string, seconds: string) =>
    startBallotproof(
      ...control.split(' '),
      '--time-limit',
      seconds,
      '--system',
      system,
      '--store',
      join(folder, 'store'),
    ).ended;

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'old-data-'));
    definition = buildVotingStore(folder);
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  test('brings an old value back, ends the run, and does not blame the store', async () => {
    const { status, stdout } = await run(definition, '5');
    expect(stdout).toMatch(/^INVALID: Stale read on n\d: r1000000 was \d/);
    expect(stdout).toContain('breaks even a correct system');
    expect(stdout).toContain('Faults that took effect: 1 of 1');
    expect(status).toBe(1);
  });

  test('proves nothing if the state is not in the data that it puts back', async () => {
    const sabotaged = join(folder, 'elsewhere.yaml');
    const text = readFileSync(definition, 'utf8');
    writeFileSync(sabotaged, text.replace('{data}', '{data}/..'));
    const { status, stdout } = await run(sabotaged, '1');
    expect(stdout).toMatch(/still\s+had\s+it/);
    expect(status).toBe(2);
  });
});

test('quorum:old-data is refused for the built-in node', async () => {
  const { status, stderr } = await startBallotproof(...control.split(' ')).ended;
  expect(stderr).toContain('has no nodes here whose data can be copied');
  expect(status).toBe(254);
});

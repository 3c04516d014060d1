import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from '../../../cli/testing/call-ballotproof.ts';

/** Its operations have the names of bundled ones. Each answer is the number of operations that the clients have performed. */
const definition = `
let count = 0;
export default {
  nodes: 1,
  process: () => 'exec sleep 60',
  ready: async () => true,
  workloads: { set: () => ({ perform: async (f) => { count += 1; if (count === 3) throw new Error('lost'); return count; } }) },
  customWorkloads: { set: {
    next: (number) => ({ f: number === 2 ? 'read' : 'add', value: 0 }),
    final: [{ f: 'drain' }],
    check: (history) => (history.some(({ value }) => value === -1) ? ['planted'] : []),
    plant: (history) => history.map((op) => ({ ...op, value: -1 })),
  } },
};`;

test('every operation of a custom workload is recorded with its answer, whatever its name', async () => {
  const folder = testFolder('ballotproof-custom-');
  writeFileSync(join(folder, 'counting.mjs'), definition);
  const options = ['--nemesis', 'none', '--time-limit', '0.5', '--rate', '50', '--concurrency', '1', '--store', folder];
  const { stdout } = await callBallotproof('run', 'set', '--system', join(folder, 'counting.mjs'), ...options);
  expect(stdout).not.toContain('the record of this run is wrong');
  const ended = readFileSync(join(folder, 'latest/history.jsonl'), 'utf8')
    .trim()
    .split('\n')
    .map((line): Op => JSON.parse(line))
    .filter(({ process, type }) => process !== 'nemesis' && type !== 'invoke');
  expect(ended.slice(0, 3)).toMatchObject([
    { f: 'add', value: 1 },
    { f: 'add', value: 2 },
    { f: 'read', type: 'info' },
  ]);
  expect(ended.at(-1)).toMatchObject({ f: 'drain', value: ended.length });
});

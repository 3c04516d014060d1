import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from '../../cli/testing/call-ballotproof.ts';

/** Two nodes that run `script`. */
async function run(script: string, keys: string): Promise<readonly [number | null, string]> {
  const folder = testFolder('ballotproof-early-');
  const path = join(folder, 'early.mjs');
  writeFileSync(
    path,
    `export default { nodes: 2, process: ({ name }) => \`${script}\`, leaderLog: 'leads term', workloads: { register: () => ({}) }, ${keys} };`,
  );
  const { status, stdout, stderr } = await callBallotproof(
    'run',
    '--system',
    path,
    '--environment',
    'process',
    '--store',
    folder,
  );
  return [status, stdout + stderr];
}

const both = 'touch ${name}; until [ -e n1 ] && [ -e n2 ]; do sleep 0.01; done';
const neverReady = 'ready: async () => false';

test('two leaders of a term that abort before they are ready are a violation', async () => {
  const result = await run(`echo leads term 4; ${both}; kill -ABRT $$`, neverReady);
  expect(result).toEqual([1, expect.stringContaining('INVALID: Two leaders')]);
});

test('an alarm of a node that never becomes ready is quoted in the refusal', async () => {
  const result = await run('echo FATAL no such option; exit 1', `${neverReady}, alarms: ['FATAL']`);
  expect(result).toEqual([254, expect.stringMatching(/Also, n\d raised an alarm/)]);
});

test('an alarm before the first requests fail is a violation', async () => {
  const prepare = "prepare: async () => { throw new Error('no response'); }";
  const keys = `ready: async ({ name }) => process.getBuiltinModule('fs').existsSync(new URL(name, import.meta.url)), alarms: ['FATAL'], ${prepare}`;
  expect(await run('echo FATAL two votes; touch ${name}; exec sleep 60', keys)).toEqual([
    1,
    expect.stringContaining('two votes'),
  ]);
});

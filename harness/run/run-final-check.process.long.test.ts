import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from '../../cli/testing/call-ballotproof.ts';

const definition = `process: exec sleep 60
nodes: 1
ready: { command: exit 0 }
client: sh client.sh {address}
operations: { pay: { value: "{unique}" } }
eventually: { command: sh check.sh, within: 0 }`;

async function run(check: string, rate: string) {
  const folder = testFolder('ballotproof-eventually-');
  const files = {
    'shop.yaml': definition,
    'check.sh': check,
    'client.sh': `while read -r _; do echo '{"type":"ok"}'; done`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const options = ['--nemesis', 'none', '--time-limit', '0.2', '--rate', rate, '--store', folder];
  return { folder, ...(await callBallotproof('run', '--system', join(folder, 'shop.yaml'), ...options)) };
}

test('each kind of violation is stored with its time, and is judged again without the command', async () => {
  const { folder, stdout } = await run(
    'grep -q pay || exit 0; echo order 2 is unpaid; echo op 0: order 1 is lost; exit 1',
    '20',
  );
  expect(stdout).toContain('INVALID: eventually: order 1 is lost');
  expect(JSON.parse(readFileSync(join(folder, 'latest/results.json'), 'utf8')).symptoms).toMatchObject([
    { kind: 'eventually: order is lost', isCustom: true, operations: [0], atMs: expect.any(Number) },
    { kind: 'eventually: order is unpaid', isCustom: true, atMs: null },
  ]);
  for (const name of ['check.sh', 'shop.yaml']) rmSync(join(folder, name));
  expect(await callBallotproof('check', join(folder, 'latest'))).toMatchObject({ status: 1, stderr: '' });
});

test('the first line says that a check has never been seen to fail', async () => {
  expect(unwrapped((await run('exit 0', '20')).stdout)).toMatch(/^VALID: .*has never been seen to fail/m);
});

test('a check that follows no successful operation finds nothing', async () => {
  expect(await run('echo all is lost; exit 1', '0')).toMatchObject({ status: 2 });
});

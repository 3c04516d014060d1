import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { unheardSdk } from './unheard-sdk.ts';

const reports = 'echo "$record" >>"${ANTITHESIS_OUTPUT_DIR:-/nowhere}/sdk.jsonl"';

test.each([
  ['an SDK and no variables', reports, {}, 'sh'],
  ['an SDK and its variables', reports, { ANTITHESIS_OUTPUT_DIR: '/out' }, null],
  ['neither', 'true', {}, null],
])('a script with %s', async (_, end, env, expected) => {
  const cwd = testFolder('unheard-');
  writeFileSync(join(cwd, 'node.sh'), `echo ready; read -r record; ${end}\n`);
  const child = spawn('/bin/sh', ['node.sh'], { cwd, env });
  onTestFinished(() => {
    child.kill('SIGKILL');
  });
  await once(child.stdout, 'data');
  expect(await unheardSdk({ processes: async () => [child.pid ?? 0] })).toBe(expected);
});

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { withDescendants } from '../injectors/with-descendants.ts';
import { runningCode } from './running-code.ts';

const scripts = {
  'launcher.cjs': "require('node:child_process').spawn(process.execPath, ['server.cjs'], { stdio: 'inherit' });",
  'server.cjs': "require('node:net').createServer().listen(0, '127.0.0.1', () => console.log('ready'));",
};

async function codeBehindLauncher(first = '') {
  const cwd = realpathSync(testFolder('ballotproof-running-code-'));
  for (const [name, text] of Object.entries(scripts)) writeFileSync(join(cwd, name), `${first}${text}`);
  const child = spawn(process.execPath, ['launcher.cjs'], { cwd, detached: true });
  const pid = child.pid ?? expect.unreachable();
  onTestFinished(() => void process.kill(-pid, 'SIGKILL'));
  await once(child.stdout, 'data');
  return { cwd, code: runningCode(withDescendants([pid]), join(cwd, 'n1')) };
}

test('a node runs the script of its server, and not that of its launcher', async () => {
  const { cwd, code } = await codeBehindLauncher();
  expect(code?.started).toEqual([realpathSync(process.execPath), join(cwd, 'server.cjs')]);
  expect(code?.loaded).not.toContain(join(cwd, 'launcher.cjs'));
});

test('a server that overwrites its arguments still shows its script', async () => {
  const { cwd, code } = await codeBehindLauncher("process.title = 'kv';");
  expect(code?.hasTitle).toBe(true);
  expect(code?.loaded.filter((path) => path.startsWith(cwd))).toEqual([join(cwd, 'server.cjs')]);
});

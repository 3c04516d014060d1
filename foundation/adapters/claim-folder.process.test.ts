import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { testFolder } from '../testing/test-folder.ts';
import { claimFolder } from './claim-folder.ts';

let folder = '';
beforeEach(() => {
  const parent = testFolder('claim-folder-');
  folder = join(parent, 'night');
  mkdirSync(folder);
});

function isFree(directory: string): boolean {
  using claim = claimFolder(directory);
  return claim !== null;
}

/** Returns the function that kills the owner. */
async function startOwner(): Promise<() => Promise<unknown>> {
  const code = `(await import(process.argv[1])).claimFolder('.'); process.send(1); setInterval(() => {}, 1000)`;
  const owner = spawn(process.execPath, ['-e', code, join(import.meta.dirname, 'claim-folder.ts')], {
    cwd: folder,
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  onTestFinished(() => void owner.kill());
  await once(owner, 'message');
  return async () => owner.kill('SIGKILL') && (await once(owner, 'exit'));
}

test('a folder is owned until its owner is killed, and its copy is free', async () => {
  const kill = await startOwner();
  cpSync(folder, `${folder}-copy`, { recursive: true });
  expect([isFree(folder), isFree(`${folder}-copy`)]).toEqual([false, true]);
  await kill();
  expect([isFree(folder), isFree(folder)]).toEqual([true, true]);
});

test('an owner whose process cannot be seen lives as long as it touches its file', async () => {
  const kill = await startOwner();
  writeFileSync(join(folder, '.owner-1'), '');
  expect(isFree(folder)).toBe(false);
  await kill();
  utimesSync(join(folder, '.owner-1'), 1, 1);
  expect(isFree(folder)).toBe(true);
});

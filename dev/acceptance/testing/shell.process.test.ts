import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { waitUntil } from '#foundation';
import { Shell } from './shell.ts';

const patienceMs = 60_000;
const never = new AbortController().signal;

function newShell(signal: AbortSignal): Readonly<{ shell: Shell; directory: string; runningDirectory: string }> {
  const directory = mkdtempSync(join(tmpdir(), 'shell-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const runningDirectory = join(directory, 'running');
  mkdirSync(runningDirectory);
  return { shell: new Shell({ directory, runningDirectory, signal }), directory, runningDirectory };
}

/** A program that creates a file once it runs, and exits with status 7 on the second SIGTERM. */
const stubborn = (ready: string): string => `
let signals = 0;
process.on('SIGTERM', () => { signals += 1; if (signals === 2) process.exit(7); });
setInterval(() => {}, 1000);
require('node:fs').writeFileSync(${JSON.stringify(ready)}, '');
`;

test('a program that exits only on the second signal is stopped when the test ends', async () => {
  const interrupt = new AbortController();
  const { shell, directory, runningDirectory } = newShell(interrupt.signal);
  const ready = join(directory, 'ready');
  const program = shell.start([process.execPath, '--eval', stubborn(ready)]);
  expect(await waitUntil(() => existsSync(ready), { timeoutMs: patienceMs, everyMs: 10, signal: never })).toBe(true);
  expect(readdirSync(runningDirectory)).toEqual([String(program.pid)]);
  interrupt.abort(new Error('interrupted'));
  expect((await program.ended).status).toBe(7);
  expect(readdirSync(runningDirectory)).toEqual([]);
});

test('nothing is started once the test has ended', () => {
  const reason = new Error('interrupted');
  const { shell } = newShell(AbortSignal.abort(reason));
  expect(() => shell.start([process.execPath, '--version'])).toThrow(reason);
});

test('the result of a program includes its exit status and output', async () => {
  const { shell } = newShell(never);
  const result = await shell.run([process.execPath, '--eval', 'console.log("out"); process.exitCode = 3;']);
  expect(result).toMatchObject({ status: 3, stdout: 'out', stderr: '' });
});

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';

/** Its command ignores signals, and shares its stdout. SIGTERM cancels that command. */
const parentScript = `
import { spawn } from 'node:child_process';
const { tether } = await import(${JSON.stringify(new URL('./tether.ts', import.meta.url).href)});
const cancel = new AbortController();
process.on('SIGTERM', () => cancel.abort());
const script = 'trap "" INT TERM; read -r _; echo ready; sleep 20; echo survived';
const child = spawn('sh', ['-c', script], { detached: true, stdio: ['pipe', 'inherit', 'ignore'] });
tether(child, { signal: cancel.signal, clean: ['rmdir', process.argv[1]] });
child.stdin.end();`;

test.each(['SIGTERM', 'SIGKILL'] as const)(
  'a hanging command is killed and cleaned up when its parent gets %s',
  async (signal) => {
    const folder = testFolder('ballotproof-tether-');
    const parent = spawn(process.execPath, ['--input-type=module', '-e', parentScript, folder]);
    let printed = '';
    parent.stdout.on('data', (text) => {
      printed += String(text);
      parent.kill(signal);
    });
    await once(parent, 'close');
    expect(printed).toBe('ready\n');
    await expect.poll(() => existsSync(folder), { timeout: 10_000 }).toBe(false);
  },
);

test('a shell that gets SIGTERM ends, and another one takes its place', { tags: ['simulator'] }, async () => {
  const folder = testFolder('ballotproof-tether-');
  const parent = spawn(process.execPath, ['--input-type=module', '-e', parentScript, folder]);
  const closed = once(parent, 'close');
  await once(parent.stdout, 'data');
  const children = (): string[] =>
    readFileSync(`/proc/${parent.pid}/task/${parent.pid}/children`, 'utf8').trim().split(' ');
  const [command, shell] = children();
  process.kill(Number(shell), 'SIGTERM');
  await expect.poll(children, { timeout: 10_000 }).toEqual([command, expect.not.stringMatching(`^${shell}$`)]);
  parent.kill('SIGKILL');
  await closed;
  await expect.poll(() => existsSync(folder), { timeout: 10_000 }).toBe(false);
});

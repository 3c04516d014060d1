import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { expect, test } from 'vitest';
import { hasSurelyEnded, identifyProcess, isAlive, type ProcessIdentity, readProcessStat } from './process-identity.ts';
import { asAnotherUser, foreignUser } from './testing/as-another-user.ts';
import { waitUntil } from './wait-until.ts';

test('this process is alive, but not under a different start time, boot or container', () => {
  const self = identifyProcess(process.pid);
  if (self === null) throw new Error('this process lives');
  expect(isAlive(self)).toBe(true);
  expect(isAlive({ ...self, startTicks: self.startTicks + 1 })).toBe(false);
  expect(isAlive({ ...self, bootId: 'another' })).toBe(false);
  expect(isAlive({ ...self, pidNamespace: 'another' })).toBe(false);
});

test('a zombie process is not alive', async () => {
  // The shell starts a child, then execs a program that never reaps it.
  const parent = spawn('sh', ['-c', 'sleep 0.1 & echo $!; exec sleep 1000'], { stdio: ['ignore', 'pipe', 'ignore'] });
  for await (const line of createInterface({ input: parent.stdout })) {
    const pid = Number(line);
    expect(await waitUntil(() => readProcessStat(pid)?.state === 'Z', { timeoutMs: 120_000 })).toBe(true);
    expect(identifyProcess(pid)).toBeNull();
    break;
  }
  parent.kill('SIGKILL');
});

test('a process of another user hidden by /proc may be alive until its pid is free', async () => {
  const hidden = (): null => null;
  const child = spawn('sleep', ['1000'], { stdio: 'ignore', ...foreignUser });
  const identity = identityOf(child.pid);
  expect(await asAnotherUser(() => hasSurelyEnded(identity, hidden))).toBe(false);
  child.kill('SIGKILL');
  await once(child, 'exit');
  expect(await asAnotherUser(() => hasSurelyEnded(identity, hidden))).toBe(true);
});

test('a program name may contain spaces and parentheses', async () => {
  const child = spawn(
    process.execPath,
    ['-e', 'process.title = "a) S 1 (b"; console.log("named"); setInterval(() => {}, 1000)'],
    {
      stdio: ['ignore', 'pipe', 'ignore'],
    },
  );
  for await (const _line of createInterface({ input: child.stdout })) break;
  const stat = readProcessStat(child.pid ?? 0);
  expect(stat?.state).toMatch(/^[RS]$/);
  expect(stat?.startTicks).toBeGreaterThan(0);
  child.kill('SIGKILL');
});

function identityOf(pid: number | undefined): ProcessIdentity {
  const identity = identifyProcess(pid ?? 0);
  if (identity === null) throw new Error('the process did not start');
  return identity;
}

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { watchSigterm } from './sigterm-watch.ts';

afterEach(() => void vi.useRealTimers());

async function shell(setUp: string): Promise<number> {
  const child = spawn('sh', ['-c', `${setUp}; echo; read line`]);
  onTestFinished(() => void child.kill('SIGKILL'));
  await once(child.stdout, 'data');
  return child.pid ?? 0;
}

test('a node lacks a handler only if it was seen, and none of its processes had one', async () => {
  const [plain, trapping] = [await shell('true'), await shell('trap "exit 0" TERM')];
  vi.useFakeTimers();
  const ends = [[plain], [plain, trapping], []].map((pids) => watchSigterm(() => pids));
  vi.advanceTimersByTime(1_000);
  expect(ends.map((end) => end())).toEqual([true, false, false]);
});

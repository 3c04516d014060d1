import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { processes } from './processes.ts';

test('a process without a command line is listed', { tags: ['simulator'] }, () => {
  // An exec hides the command line too briefly for a test. A child that has ended has none until the event loop reaps it.
  const { pid } = spawn('true', { stdio: 'ignore' });
  const hasEnded = (): boolean => readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ');
  const deadlineMs = performance.now() + 60_000;
  while (!hasEnded() && performance.now() < deadlineMs);
  expect(processes()).toContainEqual({ pid, command: '' });
});

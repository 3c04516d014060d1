import { join } from 'node:path';
import { expect } from 'vitest';
import { asValue, decodeCommand } from '#cluster-node';
import { SystemClock } from '#foundation';
import { observe, test } from './testing/acceptance-test.ts';
import { ballotproof, expectResults } from './testing/ballotproof.ts';
import { historyOf, linesOf, processesOf, type RunningRun, startRun } from './testing/running-run.ts';

const endLimitMs = 30_000;
const opsBefore = 500;

test('Ctrl-C shuts a run down cleanly', async ({ shell }) => {
  const run = await startRun(shell, '--nodes 3 --time-limit 120', 61, opsBefore);
  const clock = new SystemClock();
  observe(`kill -INT ${run.controller.pid}`);
  run.controller.kill('SIGINT');
  const ended = await run.controller.ended;
  expect.soft(clock.nowNs() / 1e6, 'milliseconds from Ctrl-C to the end').toBeLessThanOrEqual(endLimitMs);
  const { facts } = expectResults(ended);
  expect.soft(facts.isInterrupted).toBe(true);
  expect.soft(facts.final, 'final reads').not.toBeNull();
  expect.soft([0, 2], 'valid or unknown').toContain(ended.status);
  expect.soft(processesOf(run)).toEqual([]);
});

test('after kill -9 of the controller the history is complete, and clean removes only the leftovers of that run', async ({
  shell,
}) => {
  const dead = await startRun(shell, '--nodes 3 --time-limit 120 --nemesis none', 62, opsBefore);
  // The run is long enough to be active when `clean` starts, and to inject each kind of fault.
  const live = await startRun(shell, '--nodes 3 --time-limit 24 --nemesis-interval 7 --rate 100', 63, 1);
  observe(`kill -KILL ${dead.controller.pid}`);
  dead.controller.kill('SIGKILL');
  await dead.controller.ended;

  expectWholeHistory(dead);
  const history = await ballotproof(shell, ['check', join(dead.directory, 'history.jsonl')]);
  expect.soft(history.status, 'check of the history').toBe(0);
  const checked = await ballotproof(shell, ['check', dead.directory, '--json']);
  const missing = expectResults(checked).findings.map(({ sentence }) => sentence);
  expect.soft(checked.status, 'check of the run').toBe(2);
  expect.soft(missing.join(' '), 'what could not be judged').toMatch(/journal|digest/);

  expect.soft(processesOf(dead), 'nodes of the dead run, before clean').not.toEqual([]);
  expect.soft(processesOf(live), 'nodes of the live run, before clean').not.toEqual([]);
  const cleaned = await ballotproof(shell, ['clean', '--store', shell.storeDirectory]);
  expect.soft(cleaned.status, cleaned.stderr).toBe(0);
  expect.soft(processesOf(dead), 'nodes of the dead run, after clean').toEqual([]);
  expect.soft(processesOf(live), 'nodes of the live run, after clean').not.toEqual([]);
  const { status, stderr } = await live.controller.ended;
  expect.soft(status, `the live run: ${stderr}`).toBe(0);
});

/** Checks that the history has no gap, and that every executed write was recorded before it was sent. */
function expectWholeHistory(run: RunningRun): void {
  const ops = historyOf(run);
  expect.soft(ops.every(({ index }, line) => index === line)).toBe(true);
  const invoked = new Set(
    ops.filter(({ type, f }) => type === 'invoke' && f === 'write').map(({ key, value }) => `${key}=${String(value)}`),
  );
  const executed = ['n1', 'n2', 'n3'].flatMap((node) =>
    executedWrites(join(run.directory, 'nodes', node, 'trace.jsonl')),
  );
  expect.soft(executed).not.toEqual([]);
  expect.soft(executed.filter((write) => !invoked.has(write))).toEqual([]);
}

function executedWrites(tracePath: string): string[] {
  return linesOf(tracePath).flatMap((line) => {
    if (!line.includes('"applied"')) return [];
    const { value } = JSON.parse(line) as { value?: unknown };
    const operation = typeof value === 'string' ? decodeCommand(asValue(value))?.operation : undefined;
    return operation?.f === 'write' ? [`${operation.key}=${String(operation.value)}`] : [];
  });
}

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { fileTextOrNull, identifyProcess } from '#foundation';
import { testFolder } from '#foundation/testing';
import { startBallotproof } from './testing/start-ballotproof.ts';

const examples = join(import.meta.dirname, '../examples/systems');
const renaming = ['--system', join(examples, 'renaming-kv.yaml'), '--environment', 'process'];
const patience = { timeout: 60_000, interval: 100 };

function startRun(nemesis: string, seconds: number, ...options: readonly string[]) {
  const store = testFolder('ballotproof-calls-');
  const timing = ['--nemesis-interval', String(seconds / nemesis.split(',').length), '--time-limit', String(seconds)];
  const started = startBallotproof(
    'run',
    'register',
    '--nemesis',
    nemesis,
    ...timing,
    '--seed',
    '1',
    '--store',
    store,
    ...options,
  );
  onTestFinished(async () => {
    started.child.kill('SIGKILL');
    await started.ended;
    await startBallotproof('clean', '--store', store).ended;
  });
  return { ...started, store };
}

async function summaryOf(...run: Parameters<typeof startRun>): Promise<string> {
  const { ended, store } = startRun(...run);
  await ended;
  return readFileSync(join(store, 'latest/summary.txt'), 'utf8');
}

describe('on processes', { tags: ['tracing', 'python3'] }, () => {
  // The manual has the broken store, and its tests run that in the simulator.
  test('a store that syncs first survives a power failure after a rename', { tags: ['disks'] }, async () => {
    const summary = await summaryOf('crash:after-rename+power', 4, ...renaming, '--set', 'order=sync-first');
    expect(summary).toMatch(/^VALID:/);
    expect(summary).toMatch(/window 1: n1 crashed after rename(at2?)? of data\/values\.new to data\/values/);
  });

  test('a run whose fault hits no call is unknown', async () => {
    const summary = await summaryOf('error=no-such-file', 2, ...renaming);
    expect(summary).toMatch(/^UNKNOWN: .*no window of error was proved effective/is);
    expect(summary).toMatch(/does not count: n1 made .* of no-such-file/);
  });

  test('the tracer and its node end when the controller is killed', async () => {
    const { child, store } = startRun('delay', 200, ...renaming);
    const history = join(store, 'latest/history.jsonl');
    await expect.poll(() => existsSync(history) && readFileSync(history, 'utf8'), patience).toMatch(/"phase":"probe"/);
    const node = Number(
      /"name":"n1","process":\{"pid":(\d+)/.exec(readFileSync(join(store, 'latest/owned.jsonl'), 'utf8'))?.[1],
    );
    const tracer = Number(/^TracerPid:\s+(\d+)/m.exec(fileTextOrNull(`/proc/${node}/status`) ?? '')?.[1]);
    expect(tracer).toBeGreaterThan(1);
    child.kill('SIGKILL');
    await expect.poll(() => [node, tracer].map(identifyProcess), patience).toEqual([null, null]);
  });
});

test('a container gets errors, and crashes after its restart', { tags: ['docker', 'container-tracing'] }, async () => {
  const system = ['--system', join(examples, 'my-kv.yaml'), '--environment', 'docker', '--nodes', '1'];
  const summary = await summaryOf('error:sync-eio,crash:after-write', 10, ...system);
  expect(summary).toMatch(/n1 got EIO at .*fsync of \/data\.log/);
  expect(summary).toContain('n1 crashed after write of /data.log');
  expect(summary).toMatch(/^VALID:/);
});

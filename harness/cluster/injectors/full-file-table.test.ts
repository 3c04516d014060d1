import { once } from 'node:events';
import { expect, test } from 'vitest';
import type { Clock } from '#interfaces';
import type { FaultyNode } from './faulty-node.ts';
import type { FileTables } from './file-table.ts';
import { FullFileTable } from './full-file-table.ts';

const { signal } = new AbortController();
const usualLimit = 1024;

/** Starves a process with nine open files. The clock stands still, so no regular adjustment follows the first ones. */
async function starved({ takesLimit = true } = {}) {
  const table = { limit: usualLimit, nextFree: 9 };
  const kernel = { beforeLimit: async (_limit: number): Promise<void> => undefined };
  const fileTables: FileTables = {
    of: async () => ({ ...table }),
    limit: async (_pid, limit) => {
      await kernel.beforeLimit(limit);
      if (takesLimit) table.limit = limit;
    },
  };
  const node = { node: 'n1', fileTables, pid: async () => 7, isHealthy: async () => true, recover: async () => {} };
  const sleep = async (_ms: number, until: AbortSignal) => void (until.aborted || (await once(until, 'abort')));
  const fault = new FullFileTable({
    fault: { kind: 'starve', variant: 'files', nodes: ['n1'] },
    nodes: [node as unknown as FaultyNode],
    clock: { sleep } as unknown as Clock,
    readyTimeoutMs: 0,
  });
  await fault.begin();
  await new Promise(setImmediate);
  return { fault, table, kernel };
}

test('a probe sees the fault although the node has just closed several files', async () => {
  const { fault, table } = await starved();
  table.nextFree = 4;
  expect(await fault.probe()).toMatchObject({ effective: true, evidence: 'n1 may open no more files' });
  expect(table.limit).toBe(4);
});

test('a limit that the kernel does not take is no effect', async () => {
  const { fault } = await starved({ takesLimit: false });
  expect(await fault.probe()).toMatchObject({ effective: false, evidence: 'n1 may open up to 1024 files' });
});

test('a probe after the heal leaves the limit alone', async () => {
  const { fault, table } = await starved();
  await fault.heal(signal);
  expect(await fault.probe()).toMatchObject({ effective: false, healed: true });
  expect(table.limit).toBe(usualLimit);
});

test('a heal that begins during a probe has the last word', async () => {
  const { fault, table, kernel } = await starved();
  let healing: Promise<void> | undefined;
  table.nextFree = 4;
  kernel.beforeLimit = async (limit) => {
    if (limit === usualLimit) return;
    healing = Promise.resolve().then(() => fault.heal(signal));
    await new Promise(setImmediate);
  };
  await fault.probe();
  await healing;
  expect(table.limit).toBe(usualLimit);
});

import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import type { Exit, Fault } from '#interfaces';
import { equalNodes } from '#nemesis';
import { Node, type NodeParts } from './node.ts';

test('a node is not started on a mount point that has lost its disk', async () => {
  const driver = {
    node: 'n1',
    disk: { requireMounted: () => Promise.reject(new Error('no disk')) },
    start: () => Promise.reject(new Error('started without its data')),
  };
  const node = new Node({ driver, system: equalNodes(['n1']) } as unknown as NodeParts);
  await expect(node.start(1000, new AbortController().signal)).rejects.toThrow('no disk');
});

const fault: Fault = { kind: 'disk', variant: 'full', nodes: ['n1'] };
const never = new AbortController().signal;

/** Ends a node under a full disk with `exit`, and lets it recover. Returns the unexpected exits. */
async function exitsAfter(
  exit: Exit,
  {
    startsAgain,
    recovers = true,
    copiesLog = false,
  }: Readonly<{ startsAgain: boolean; recovers?: boolean; copiesLog?: boolean }>,
): Promise<readonly unknown[]> {
  const directory = testFolder('node-');
  const log = join(directory, 'node.log');
  const first = Promise.withResolvers<Exit>();
  const lives = [first.promise, startsAgain ? new Promise<Exit>(() => {}) : Promise.resolve({ code: 3 })];
  const unsaved: string[] = [];
  const saveLog = async () => appendFileSync(log, unsaved.splice(0).join(''));
  const start = async () => {
    unsaved.push(`${lives.length} starts are left\n`);
    if (!copiesLog) await saveLog();
    return { exited: lives.shift() };
  };
  const exits: unknown[] = [];
  const node = new Node({
    driver: { node: 'n1', files: { directory, log }, start, saveLog, copiesLog, life: async () => null },
    system: { ...equalNodes(['n1']), isReady: async () => startsAgain || lives.length > 0 },
    onReady: () => undefined,
    onEvent: () => undefined,
    onUnexpectedExit: (end: unknown) => exits.push(end),
  } as unknown as NodeParts);
  await node.start(1000, never);
  node.expectEnd(fault, true);
  first.resolve(exit);
  await expect.poll(() => node.isRunning).toBe(false);
  const started = recovers ? node.recover({ fault, from: 'a full disk', timeoutMs: 1000 }, never) : restart(node);
  await started.catch(() => undefined);
  return exits;
}

function restart(node: Node): Promise<void> {
  node.expectEnd(fault, false);
  return node.start(1000, never);
}

test('a fault excuses an error, but no segmentation fault', async () => {
  expect(await exitsAfter({ code: 1 }, { startsAgain: true })).toEqual([]);
  expect(await exitsAfter({ code: 139 }, { startsAgain: true })).toMatchObject([{ exit: { code: 139 } }]);
});

test('a fault does not excuse the start after it, whose own log is quoted', async () => {
  expect(await exitsAfter({ code: 1 }, { startsAgain: false })).toMatchObject([
    { exit: { code: 3 }, startsAfter: 'a full disk', logTail: '1 starts are left' },
  ]);
});

test('the end of any other start is not explained by the lines of the one before', async () => {
  expect(await exitsAfter({ code: 1 }, { startsAgain: false, recovers: false })).toMatchObject([
    { exit: { code: 3 }, logTail: '1 starts are left' },
  ]);
});

test('nor is that of a container, whose log is copied from the engine', async () => {
  const exits = await exitsAfter({ signal: 'SIGKILL' }, { startsAgain: false, recovers: false, copiesLog: true });
  expect(exits.at(-1)).toMatchObject({ exit: { code: 3 }, logTail: '1 starts are left' });
});

test('an exit with status 0 is not excused by a port that closes just after it', async () => {
  const directory = testFolder('node-');
  const { promise: exited, resolve } = Promise.withResolvers<Exit>();
  const looks = [[80], [80]];
  const driver = {
    kind: 'program',
    node: 'n1',
    files: { directory, log: join(directory, 'node.log') },
    start: async () => ({ exited }),
    saveLog: async () => undefined,
    openPorts: async () => looks.shift() ?? [],
  };
  const seen: string[] = [];
  const node = new Node({
    driver,
    system: { ...equalNodes(['n1']), isReady: async () => true },
    onReady: () => undefined,
    onEvent: () => undefined,
    onUnexpectedExit: () => seen.push('exit'),
    onDeviation: () => seen.push('deviation'),
  } as unknown as NodeParts);
  await node.start(1000, never);
  resolve({ code: 0 });
  await expect.poll(() => looks).toEqual([]);
  expect(seen).toEqual(['exit']);
});

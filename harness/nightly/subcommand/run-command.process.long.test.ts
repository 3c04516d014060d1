import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fullStores } from '#foundation';
import { type CommandOutcome, runCommand } from './run-command.ts';

async function outcomeOf(definition: string): Promise<CommandOutcome> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-command-'));
  const system = join(folder.path, 'system.mjs');
  writeFileSync(system, definition);
  const command = `run register --environment process --system ${system}`;
  return await runCommand({ command, store: folder.path, timeLimitMs: 60_000, signal: new AbortController().signal });
}

test('a command tells of a full store, whatever its last error says', async () => {
  const outcome = await outcomeOf(`import { channel } from 'node:diagnostics_channel';
    channel('${String(fullStores.name)}').publish('/');
    throw new Error('no luck');`);
  expect(outcome).toMatchObject({ hasMetFullStore: true, sentence: expect.stringContaining('no luck') });
});

test('the words of a killed command make neither a hang nor a full store', async () => {
  const outcome = await outcomeOf(`console.error('the command was killed, because the disk of the store is full');
    process.kill(process.pid, 'SIGKILL');`);
  expect([outcome.lostTo, outcome.hasMetFullStore]).toEqual(['SIGKILL', undefined]);
});

test('a command tells its faults while it runs', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-command-'));
  const stop = new AbortController();
  let first: string | undefined;
  await runCommand({
    command:
      'run register --environment process --nodes 3 --rate 5 --nemesis pause --nemesis-interval 1 --time-limit 600',
    store: folder.path,
    timeLimitMs: 60_000,
    signal: stop.signal,
    onProgress: ([part]) => {
      if (part?.includes('fault') !== true) return;
      first ??= part;
      stop.abort();
    },
  });
  expect(first).toMatch(/^(?:last )?fault: pause/);
});

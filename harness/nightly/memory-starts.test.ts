import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { MemoryStarts } from './memory-starts.ts';
import type { NightRecord } from './night.ts';
import type { CommandOutcome } from './subcommand/run-command.ts';

test('a hunt of a night goes on from the store, and the next night repeats a failed one from the same memory', async () => {
  const store = testFolder('memory-starts-');
  const file = join(store, 'memory/kv.json');
  mkdirSync(join(store, 'memory'));
  writeFileSync(file, '0');
  const begun: (string | null)[] = [];
  const hunt = (starts: MemoryStarts, kind: NightRecord['kind'], seed: number, verdict: CommandOutcome['verdict']) =>
    starts.around({ kind, command: 'hunt --system kv', seed }, async (memory) => {
      begun.push(memory === undefined ? null : readFileSync(join(memory, 'kv.json'), 'utf8'));
      writeFileSync(file, String(begun.length));
      return { verdict, sentence: '', fingerprint: null, directory: null, reproduce: '', tookMs: 0 };
    });
  const first = new MemoryStarts(store, []);
  await hunt(first, 'control', 1, 'invalid');
  await hunt(first, 'test', 2, 'valid');
  await hunt(first, 'test', 3, 'invalid');
  await hunt(first, 'test', 4, 'invalid');
  await hunt(new MemoryStarts(store, [{ seed: 3 }]), 'regression', 3, 'invalid');
  expect(begun).toEqual([null, '1', '2', '3', '2']);
  expect(readdirSync(join(store, 'memory/starts'))).toEqual(['3']);
});

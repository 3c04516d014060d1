import { mkdtempSync, rmdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CommandGuard } from './command-guard.ts';

test.each([
  [false, expect.stringContaining('was deleted or moved')],
  [true, undefined],
])('a store that disappears ends the command, unless that has released it: %s', (isReleased, message) => {
  const store = mkdtempSync(join(tmpdir(), 'ballotproof-guarded-'));
  using guard = new CommandGuard({ store, delayMs: 60_000, timeLimitMs: null, hasRealLimit: false });
  if (isReleased) guard.releaseStore();
  rmdirSync(store);
  expect(guard.lostFolder()?.message).toEqual(message);
});

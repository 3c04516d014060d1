import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';

// Each tool gets one thread, like a test file. Other tests run beside it, and several threads would repeat work.
// The linter computes all types anyway, so it reports their errors too. Only `isolatedDeclarations` is left for `tsc`.

test.each([
  ['declarations', 'tsc -p . --singleThreaded --noCheck --incremental false --tsBuildInfoFile null'],
  ['types and lint', 'oxlint --type-aware --type-check --deny-warnings --threads 1'],
  ['format', 'biome check --error-on-warnings .'],
])('the sources pass the check of %s: %s', async (_, command) => {
  const [file = '', ...args] = command.split(' ');
  const { failed, message } = await execa(file, args, {
    cwd: join(import.meta.dirname, '../..'),
    env: { GOMAXPROCS: '1', GOGC: '200', BIOME_THREADS: '1' },
    preferLocal: true,
    reject: false,
  });
  expect(failed, message).toBe(false);
});

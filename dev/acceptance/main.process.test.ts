import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';

test('--list names a test that its case declares through a function', async () => {
  const { stdout } = await execa(process.execPath, [join(import.meta.dirname, 'main.ts'), '--list', 'manual-paxos']);
  expect(stdout).toMatch(/^manual-paxos +the commands of \S+ work as shown$/);
});

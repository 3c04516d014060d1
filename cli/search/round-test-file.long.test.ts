import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { HuntedSystem } from '#harness/hunt';
import { compactingStore } from '../testing/compacting-store.ts';

test('a hunt writes round numbers into its test file after it has seen them fail', {
  tags: ['simulator', 'python3', 'cc'],
  timeout: 300_000,
}, async () => {
  using store = compactingStore();
  const faults = '--when function=save_values --nemesis crash --nemesis-interval 0.31 --rate 40 --concurrency 2';
  const words = `--environment sim ${faults} --seed 1 --workers 1 --json`.split(' ');
  const { stdout, stderr } = await store.call('hunt', '--system', join(store.folder, 'compacting.yaml'), ...words);
  const { failures }: HuntedSystem = JSON.parse(stdout);
  const text = readFileSync(failures[0]?.test ?? '', 'utf8');
  expect(stderr).toContain('the test file with round numbers, run 1: it fails');
  expect(text).toMatch(/^# Steps:\n# +1\. Kill .*save_values[^]*nemesis-interval: 0\.3,/m);
});

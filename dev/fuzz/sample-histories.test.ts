import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { checkHistory, readTable } from '#checker';
import { testFolder } from '#foundation/testing';
import { mutated } from './mutated-text.ts';
import { samples } from './sample-histories.ts';

let directory = '';
beforeEach(() => {
  directory = testFolder('samples-');
});

test('every sample is a valid history that can be checked', async () => {
  const path = join(directory, 'history');
  const forms = new Set<string>();
  for (const sample of samples) {
    await writeFile(path, sample);
    const { table, format, hasRealTime } = await readTable(path, { byKey: 'auto' });
    forms.add(format);
    expect(checkHistory(table, { hasRealTime, now: () => 0 }).kind, sample).toBe('valid');
  }
  expect(forms.size).toBe(7);
});

test('the damage depends only on the seed', () => {
  const [sample = ''] = samples;
  const damages = Array.from({ length: 50 }, (_, seed) => Buffer.from(mutated(sample, seed)).toString('latin1'));
  expect(damages).toEqual(
    Array.from({ length: 50 }, (_, seed) => Buffer.from(mutated(sample, seed)).toString('latin1')),
  );
  expect(new Set(damages).size).toBeGreaterThan(40);
});

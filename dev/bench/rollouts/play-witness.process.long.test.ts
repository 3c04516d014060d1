import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { buildStores } from './build-stores.ts';
import { playWitness } from './play-witness.ts';
import { rolloutStores, twinOf } from './rollout-stores.ts';

describe('the stores that go wrong only in a change', { tags: ['cc'] }, () => {
  let folder = '';
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'ballotproof-rollouts-'));
    await buildStores(folder);
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  test.concurrent.each(rolloutStores)('the advised steps harm $name, and not its twin', async (store) => {
    expect(await playWitness(store.name, store, folder)).toBe(store.harm);
    expect(await playWitness(store.name, twinOf(store), folder)).toBe('kept');
  });
});

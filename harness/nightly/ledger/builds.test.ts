import { expect, test } from 'vitest';
import type { SystemVersion } from '#interfaces';
import type { NightRecord } from '../night.ts';
import { isAmong, withBuilds } from './builds.ts';

const stored: SystemVersion = { name: 'kv', commit: 'c1', build: 'old' };
const recordOf = (fields: Partial<SystemVersion>): NightRecord =>
  ({ systems: [{ ...stored, ...fields }] }) as Partial<NightRecord> as NightRecord;

test('the hash that 0.5.0 has stored for an image shows no change, but the hash that replaces it does', () => {
  const tonight = recordOf({ build: 'new', hashed: 'images' });
  expect(isAmong(tonight, [stored])).toBe(true);
  expect(isAmong(recordOf({ build: 'fixed', hashed: 'images' }), withBuilds([stored], [tonight]))).toBe(false);
});

test('another commit or another hash of programs differs from a build of 0.5.0', () => {
  expect(isAmong(recordOf({ commit: 'c2', hashed: 'images' }), [stored])).toBe(false);
  expect(isAmong(recordOf({ build: 'fixed', hashed: 'programs' }), [stored])).toBe(false);
});

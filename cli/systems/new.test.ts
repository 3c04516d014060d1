import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { loadDefinition } from '#systems';
import { newSystem } from './new.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'ballotproof-new-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

test('a new system has a loadable definition, and never overwrites files', async () => {
  expect(newSystem('shop-kv', folder)).toBe(0);
  expect(readdirSync(folder)).toEqual(['shop-kv', 'shop-kv.yaml']);
  const { name, definition } = await loadDefinition(join(folder, 'shop-kv.yaml'));
  expect([name, definition.dockerfile]).toEqual(['shop-kv', join(folder, 'shop-kv')]);
  expect(readFileSync(join(folder, 'shop-kv/server.py'), 'utf8')).toContain('HTTP');
  expect(() => newSystem('shop-kv', folder)).toThrow('shop-kv.yaml already exists');
});

test('an invalid name is rejected', () => {
  expect(() => newSystem('../elsewhere', folder)).toThrow('is not a valid system name');
});

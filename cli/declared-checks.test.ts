import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { dataKeys } from '../definitions/schema/data-keys.ts';
import { moduleKeys } from '../definitions/schema/module-keys.ts';
import { yamlKeys } from '../definitions/schema/yaml-keys.ts';
import { declaredChecks, keysWithoutChecks } from './testing/declared-checks.ts';

test('each key of definitions has rows with a store that hides a bug from it, or declares no check', () => {
  const schema = JSON.parse(readFileSync(join(import.meta.dirname, '..', 'schemas', 'definition.json'), 'utf8'));
  const ofRegister = Object.keys(schema.properties.register.properties).map((key) => `register.${key}`);
  // Data means the same in both formats, so its rows are in YAML.
  const ofYaml = [...Object.keys({ ...dataKeys, ...yamlKeys }).filter((key) => key !== 'register'), ...ofRegister];
  const all = [...ofYaml.map((key) => `yaml ${key}`), ...Object.keys(moduleKeys).map((key) => `module ${key}`)];
  const without = Object.values(keysWithoutChecks).flat();
  const isWithout = (name: string): boolean => without.includes(name) || without.includes(name.split(' ')[1] ?? '');
  expect(all.filter((name) => !isWithout(name)).toSorted()).toEqual(Object.keys(declaredChecks).toSorted());
  expect(without.filter((key) => !all.some((name) => name === key || name.endsWith(` ${key}`)))).toEqual([]);
});

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bundledWorkloads } from '#workloads';
import { dataKeys } from '../definitions/schema/data-keys.ts';
import { moduleKeys } from '../definitions/schema/module-keys.ts';
import { yamlKeys } from '../definitions/schema/yaml-keys.ts';
import { columns, rows, samples } from './testing/crossed-checks.ts';
import { declaredChecks, judgingKeys, keysWithoutChecks } from './testing/declared-checks.ts';

test('each key of definitions has rows with a store that hides a bug from it, or declares no check', () => {
  const schema = JSON.parse(readFileSync(join(import.meta.dirname, '..', 'schemas', 'definition.json'), 'utf8'));
  const ofRegister = Object.keys(schema.properties.register.properties).map((key) => `register.${key}`);
  // Data means the same in both formats, so its rows are in YAML.
  const ofYaml = [...Object.keys({ ...dataKeys, ...yamlKeys }).filter((key) => key !== 'register'), ...ofRegister];
  const all = [...ofYaml.map((key) => `yaml ${key}`), ...Object.keys(moduleKeys).map((key) => `module ${key}`)];
  const without = [...judgingKeys, ...Object.values(keysWithoutChecks).flat()];
  const isWithout = (name: string): boolean => without.includes(name) || without.includes(name.split(' ')[1] ?? '');
  expect(all.filter((name) => !isWithout(name)).toSorted()).toEqual(Object.keys(declaredChecks).toSorted());
  expect(without.filter((key) => !all.some((name) => name === key || name.endsWith(` ${key}`)))).toEqual([]);
});

test('the crossed checks have a row for each workload, with each operation that it draws', () => {
  const operations = ({ operations, hasReads }: (typeof bundledWorkloads)[number]): readonly string[] =>
    Object.keys(operations).filter((f) => f !== 'drain' && (hasReads || f !== 'read'));
  expect(
    Object.fromEntries(
      rows.filter(({ format }) => format === 'module').map((row) => [row.workload, row.operations.toSorted()]),
    ),
  ).toMatchObject(Object.fromEntries(bundledWorkloads.map((one) => [one.name, operations(one).toSorted()])));
});

test('the crossed checks have a column for each key that judges something, and the long test has a cell of each', () => {
  const judging = new Set([...Object.keys(declaredChecks).map((name) => name.split(' ')[1]), ...judgingKeys]);
  expect(new Set(Object.values(columns).flatMap(({ keys }) => keys))).toEqual(judging);
  expect(samples).toHaveLength(rows.length + Object.keys(columns).length);
});

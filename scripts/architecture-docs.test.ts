import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { forbiddenImports } from './import-directions.ts';

const root = join(import.meta.dirname, '..');
const page = readFileSync(join(root, 'docs/architecture.md'), 'utf8');

/** A row of the table of folders: names of folders, without backticks. */
type Row = Readonly<{ folder: string; imports: readonly string[]; typesOf: readonly string[]; packages: string }>;

const rows: readonly Row[] =
  page
    .slice(page.indexOf('| folder | imports |'))
    .split('\n\n')[0]
    ?.split('\n')
    .slice(2)
    .map((line) => {
      const [, folder = '', imports = '', typesOf = '', packages = ''] = line.split('|').map((cell) => cell.trim());
      return { folder: named(folder)[0] ?? '', imports: named(imports), typesOf: named(typesOf), packages };
    }) ?? [];

function named(cell: string): readonly string[] {
  return Array.from(cell.matchAll(/`([^`]+)`/g), ([, name = '']) => name);
}

function mayImport(folder: string, statement: string): boolean {
  // Some imports are allowed only in one subfolder. The page lists them below the table.
  const inside: Readonly<Record<string, string>> = { checker: 'claims', systems: 'paxos', harness: 'built-in' };
  const file = [folder, inside[folder], 'a.ts'].filter((part) => part !== undefined).join('/');
  return forbiddenImports(file, `${statement}\n`).length === 0;
}

test('the folder table in docs/architecture.md matches what the import test allows', () => {
  expect(rows.length).toBeGreaterThan(10);
  const others = (row: Row): Row[] => rows.filter(({ folder }) => folder !== row.folder && folder !== 'harness');
  const said = rows.map((row) => ({
    folder: row.folder,
    values: row.folder === 'harness' ? others(row).map(({ folder }) => folder) : row.imports.toSorted(),
    types: row.typesOf.toSorted(),
    node: row.packages !== '',
    npm: row.packages === 'any',
  }));
  const permitted = rows.map((row) => {
    const values = others(row).filter(({ folder }) => mayImport(row.folder, `import { a } from '#${folder}';`));
    const types = others(row).filter(({ folder }) => mayImport(row.folder, `import type { A } from '#${folder}';`));
    const names = (list: readonly Row[]): string[] => list.map(({ folder }) => folder);
    return {
      folder: row.folder,
      values: row.folder === 'harness' ? names(values) : names(values).toSorted(),
      types: names(types.filter((other) => !values.includes(other))).toSorted(),
      node: mayImport(row.folder, "import { a } from 'node:fs';"),
      npm: mayImport(row.folder, "import { a } from 'execa';"),
    };
  });
  expect(said).toEqual(permitted);
});

test('every folder that the page describes exists', () => {
  expect(rows.filter(({ folder }) => !existsSync(join(root, folder)))).toEqual([]);
});

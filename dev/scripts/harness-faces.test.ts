import { globSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { harnessParts } from './import-directions.ts';

const root = join(import.meta.dirname, '../..');

test('each folder of harness has its place in the table of imports', () => {
  expect(readdirSync(join(root, 'harness')).toSorted()).toEqual(harnessParts.toSorted());
});

test('a face has only names that sources outside its part use', () => {
  const exclude = ['node_modules', 'dist', 'store/**', '**/testing', '**/*.test.ts'];
  const sources = globSync('**/*.ts', { cwd: root, exclude }).map((path) => readFileSync(join(root, path), 'utf8'));
  const unused = harnessParts.flatMap((part) => {
    const users = sources.filter((source) => source.includes(`'#harness/${part}'`));
    const words = new Set(users.join().match(/\w+/g));
    return faceOf(part).filter((name) => !words.has(name));
  });
  expect(unused).toEqual([]);
});

function faceOf(part: string): readonly string[] {
  const face = readFileSync(join(root, 'harness', part, 'index.ts'), 'utf8');
  expect(face, 'a face lists each name').not.toMatch(/^export (?!(type )?\{|\* as )/m);
  const clauses = face.match(/^export [^;]* from/gm) ?? [];
  return clauses.flatMap((clause) => clause.match(/\w+(?=,|\s*\}| from$)/g) ?? []);
}

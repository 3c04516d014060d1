import { globSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { harnessParts } from './import-directions.ts';

const root = join(import.meta.dirname, '../..');

/** The number of names in each face. Before you raise one, try to move the code to the part that uses it. */
const faceSizes = {
  plan: 48,
  stored: 54,
  coverage: 18,
  cluster: 89,
  judge: 124,
  report: 73,
  run: 32,
  search: 81,
  nightly: 21,
  doctor: 9,
};

test('harness has at most ten parts', () => {
  expect(readdirSync(join(root, 'harness')).toSorted()).toEqual(harnessParts.toSorted());
  expect(harnessParts.length).toBeLessThanOrEqual(10);
});

test('each face has its stated size, and at most 550 names cross', () => {
  expect(Object.fromEntries(harnessParts.map((part) => [part, faceOf(part).length]))).toEqual(faceSizes);
  expect(harnessParts.flatMap(faceOf).length).toBeLessThanOrEqual(550);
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

import { cpSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join, posix } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Example, examplesOf, exportedFunctions, reExports } from './doc-examples.ts';

const root = join(import.meta.dirname, '../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const sources = ['{checker,quorums,foundation}/**/*.ts', '*.md', 'docs/**/*.md'];
const examples = globSync(sources, { cwd: root })
  .filter((path) => !path.endsWith('.test.ts'))
  .toSorted()
  .flatMap((path) => examplesOf(path, read(path)));

/** The result of an example: its error (null: none) and its output. */
type Outcome = Readonly<{ error: string | null; printed: readonly string[] }>;
let complaints: readonly string[] = [];
let outcomes: ReadonlyMap<string, Outcome> = new Map();

/** The time limit for all examples together, long enough for a busy machine. */
const limitMs = 120_000;

// The directory is inside the checkout, so that `ballotproof/checker` resolves to this checkout.
let directory = '';
beforeAll(async () => {
  await execa(process.execPath, ['dev/scripts/prepare.mjs'], { cwd: root }); // bundle the current sources
  mkdirSync(join(root, 'store'), { recursive: true });
  directory = mkdtempSync(join(root, 'store', 'doc-examples-'));
  cpSync(join(root, 'testdata/examples'), directory, { recursive: true });
  for (const example of examples) writeFileSync(join(directory, fileOf(example)), asModule(example));
  writeFileSync(join(directory, 'tsconfig.json'), JSON.stringify(compilation));
  const compiled = await execa('tsc', ['-p', directory], { cwd: root, preferLocal: true, reject: false });
  complaints = compiled.stdout.split('\n').map((line) => basename(line));
  writeFileSync(join(directory, 'run-all.mjs'), runner);
  const { stdout } = await execa(process.execPath, ['run-all.mjs', ...examples.map(fileOf)], { cwd: directory });
  outcomes = new Map(JSON.parse(stdout) as [string, Outcome][]);
}, limitMs);
afterAll(() => rmSync(directory, { recursive: true, force: true }));

test.each(examples.map((example) => [`${example.file}:${example.line}`, example] as const))(
  'the example at %s compiles, runs and prints the documented output',
  (_place, example) => {
    expect(complaints.filter((complaint) => complaint.startsWith(fileOf(example)))).toEqual([]);
    const { error, printed } = outcomes.get(fileOf(example)) ?? { error: 'did not run', printed: [] };
    expect(error).toBeNull();
    expect(printed).toEqual(example.prints.length > 0 ? example.prints : printed);
  },
);

test('every function that the library exports has an example', () => {
  const face = 'checker/index.ts';
  const functions = reExports(read(face)).flatMap(({ names, from }) =>
    exportedFunctions(read(posix.join(posix.dirname(face), from))).filter(({ name }) => names.includes(name)),
  );
  expect(functions.map(({ name }) => name)).toContain('checkHistory');
  expect(functions.filter(({ hasExample }) => !hasExample)).toEqual([]);
});

const compilation = {
  extends: '../../tsconfig.json',
  compilerOptions: {
    incremental: false,
    tsBuildInfoFile: null,
    noUnusedLocals: false,
    isolatedDeclarations: false,
    declaration: false,
  },
  include: ['*.ts'],
  exclude: [],
};

function fileOf({ file, line }: Example): string {
  return `${file.replaceAll('/', '+').replace(/\.(?:ts|md)$/, '')}@${line}.ts`;
}

/** Keeps the example at its original line number, so that errors point to the right line. */
function asModule(example: Example): string {
  return `${importOfOwn(example)}${'\n'.repeat(example.line - 1)}${example.code}\nexport {};\n`;
}

/** An example without imports is meant for maintainers of its file, and uses that file's exports. */
function importOfOwn({ file, code }: Example): string {
  if (/^import /m.test(code) || file.endsWith('.md')) return '';
  const used = exportedFunctions(read(file)).filter(({ name }) => new RegExp(`\\b${name}\\b`).test(code));
  return `import { ${used.map(({ name }) => name).join(', ')} } from '../../${file}';`;
}

/** Runs the examples in sequence and prints their results. */
const runner = `
import { format } from 'node:util';
const outcomes = [];
for (const file of process.argv.slice(2)) {
  const printed = [];
  console.log = (...values) => printed.push(format(...values));
  const error = await import('./' + file).then(() => null, (error) => String(error.stack));
  outcomes.push([file, { error, printed }]);
}
process.stdout.write(JSON.stringify(outcomes));
`;

test('examples are found in documents and doc comments, with line numbers', () => {
  const block = ['```ts', 'const one = 1;', 'console.log(one); // → 1', '```'];
  const expected = { code: block.slice(1, 3).join('\n'), prints: ['1'] };
  expect(examplesOf('a.md', ['# Title', ...block].join('\n'))).toEqual([{ file: 'a.md', line: 3, ...expected }]);
  const comment = ['/**', ' * Says.', ...block.map((line) => ` * ${line}`), ' */', 'const two = 2;'];
  expect(examplesOf('a.ts', comment.join('\n'))).toEqual([{ file: 'a.ts', line: 4, ...expected }]);
  expect(() => examplesOf('a.md', '```ts\nconst one = 1;')).toThrow('a.md:1: the example is not closed');
});

test('functions with and without examples are found, and error classes are skipped', () => {
  const source = [
    '/** Says. */',
    'export type A = string;',
    '/**',
    ' * ```ts',
    ' * b();',
    ' * ```',
    ' */',
    'export async function b() {}',
    '/** Says. */',
    'export function* c() {}',
    'export class D {}',
    'export class E extends Error {}',
  ];
  expect(exportedFunctions(source.join('\n'))).toEqual([
    { name: 'b', hasExample: true },
    { name: 'c', hasExample: false },
    { name: 'D', hasExample: false },
  ]);
  expect(
    reExports(`export { type A, b, c } from './b.ts';\nexport * from './d.ts';\nexport type { E } from './e.ts';`),
  ).toEqual([
    { names: ['b', 'c'], from: './b.ts' },
    { names: ['*'], from: './d.ts' },
  ]);
});

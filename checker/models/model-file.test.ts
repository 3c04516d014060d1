import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { checkFile, type FileCheckOptions } from '../check-file.ts';
import { ModelError } from './model.ts';

const directory = suiteFolder('ballotproof-model-');

let count = 0;
function fileOf(ending: string, content: string): string {
  count += 1;
  const path = join(directory, `${count}.${ending}`);
  writeFileSync(path, content);
  return path;
}

type Done = readonly [input: unknown, output: unknown, key?: string];

async function verdictOf(source: string, operations: readonly Done[], options: FileCheckOptions = {}): Promise<string> {
  const events = operations.flatMap(([input, output, key]) => [
    { process: 0, type: 'invoke', f: 'swap', key, value: input },
    { process: 0, type: 'ok', f: 'swap', key, value: output },
  ]);
  const history = fileOf('json', JSON.stringify(events));
  const { verdict } = await checkFile(history, {
    model: fileOf('mjs', source),
    byKey: 'auto',
    explain: true,
    ...options,
  });
  return `${verdict.kind} as ${verdict.model}`;
}

/** A swap stores its input and returns the value before. `parts` replace those of the model, and are on line 5. */
const swap = (parts = ''): string => `export default {
  name: 'swap', initial: { held: [0, 0] },
  parse: ({ input, output }) => ({ input, output }),
  step: ({ held }, input, output) => (output === undefined || String(output) === String(held) ? { held: input } : null),
  ${parts}
};`;

const first: Done = [
  [1, 2],
  [0, 0],
];
const legal: readonly Done[] = [
  first,
  [
    [3, 4],
    [1, 2],
  ],
];

test('a module decides the verdict, and its pairs are not taken for keys', async () => {
  expect(await verdictOf(swap(), legal)).toBe('valid as swap');
  expect(await verdictOf(swap(), [first, first])).toBe('invalid as swap');
});

test('a module may import defineModel where the package is not installed', async () => {
  const source = `import { defineModel } from 'ballotproof/checker';\n${swap().replace(/\{.*\}/s, 'defineModel($&)')}`;
  expect(await verdictOf(source, legal)).toBe('valid as swap');
});

test('operations with and without a key need a partition', async () => {
  const mixed: readonly Done[] = [
    [[1, 2], [0, 0], 'a'],
    [
      [3, 4],
      [1, 2],
    ],
  ];
  await expect(verdictOf(swap(), mixed)).rejects.toThrow('with a `partition`');
  expect(await verdictOf(swap("partition: () => 'all'"), mixed)).toBe('valid as swap');
});

test.each([
  [1, 'valid'],
  [7, 'invalid'],
])('a model gets the result of a write in a whole operation: %i is %s', async (result, kind) => {
  const puts = [
    { process: 0, f: 'put', value: 1, result: null, start: 0, end: 1 },
    { process: 0, f: 'put', value: 2, result, start: 2, end: 3 },
  ];
  const model = fileOf('mjs', swap('initial: { held: null }'));
  expect((await checkFile(fileOf('json', JSON.stringify(puts)), { model })).verdict.kind).toBe(kind);
});

test.each([
  ['export const model = {};', 'exports no model'],
  [swap('step: 4'), 'needs a function `step`'],
  [swap('step: ('), /\.mjs:6: Unexpected token/],
  [swap('step: (state) => state.a.b'), /\.mjs:5: step\(.*Cannot read properties/],
  [swap('step: () => false'), 'it returned false, but must return the next state, or null'],
  [swap('step: () => {}'), 'it returned undefined'],
  [swap('step: (state) => [false, state]'), 'it returned [false,'],
  [swap('step: async () => null'), 'it returned a promise'],
  [swap('step: (state, held) => Object.assign(state, { held })'), 'it changed its state'],
  [swap('observes: () => true'), 'although `observes` is true'],
  [swap('parse: ({ input }) => ({ input })'), 'must return { input, output }'],
  [swap('key: () => {}'), 'must return a string'],
])('a mistake in a module gives no verdict: %#', async (source, words) => {
  const verdict = verdictOf(source, legal);
  await expect(verdict).rejects.toThrow(words);
  await expect(verdict).rejects.toThrow(ModelError);
});

test('a module that never finishes loading is stopped at the time limit', async () => {
  expect(await verdictOf('for (;;);', legal, { timeLimitMs: 1 })).toMatch(/^unknown/);
});

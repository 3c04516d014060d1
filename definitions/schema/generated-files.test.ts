import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteSchema } from '#harness/nightly/testing';
import { testFileSchema } from '#harness/search/testing';
import { yamlSchema } from './definition-schema.ts';
import { origins } from './key-rules.ts';
import { partOf, publishedSchema } from './testing/json-schema.ts';
import { keyTypesText } from './testing/key-types-text.ts';
import { quorumsSchema } from './testing/quorum-keys.ts';
import { referencePage } from './testing/reference-page.ts';
import { keysOfProgram } from './yaml-keys.ts';

const root = join(import.meta.dirname, '../..');

const anyKeyOf = (...keys: readonly string[]): object => ({
  anyOf: [...keys, '<<'].map((key) => ({ required: [key] })),
});
const needing = (needed: string, keys: readonly string[]): object =>
  Object.fromEntries(keys.map((key) => [key, anyKeyOf(needed)]));

/** The rules between keys that help most while a definition is written. Loading it checks all of them. */
const rules = {
  allOf: [
    anyKeyOf(...origins, 'versions', 'process', 'roles'),
    anyKeyOf('register', 'operations', 'client'),
    { not: { required: ['register', 'client'] } },
  ],
  dependencies: {
    operations: anyKeyOf('eventually', 'promisesRecovery'),
    ...needing('client', keysOfProgram),
    processes: anyKeyOf('command', 'process'),
    changeQuorums: anyKeyOf('quorums', 'quorumModel', 'roles'),
    ...needing('compose', ['profiles']),
  },
};

const files: Readonly<Record<string, () => string>> = {
  'definitions/schema/key-types.ts': keyTypesText,
  'schemas/definition.json': () =>
    publishedSchema({ title: 'Ballotproof definition', ...partOf(yamlSchema), ...rules }, { isYaml: true }),
  'schemas/suite.json': () =>
    publishedSchema({ title: 'Ballotproof nightly suite', ...partOf(suiteSchema) }, { isYaml: true }),
  'schemas/test.json': () =>
    publishedSchema({ title: 'Ballotproof regression test', ...partOf(testFileSchema) }, { isYaml: true }),
  'schemas/quorums.json': () =>
    publishedSchema({ title: 'Ballotproof quorum file', ...partOf(quorumsSchema) }, { isYaml: false }),
  'docs/reference/keys.md': referencePage,
};

test.each(Object.entries(files))(
  '%s is what the schemas give; "npm run docs:generate" writes it',
  async (path, textOf) => {
    const options = { cwd: root, input: textOf(), encoding: 'utf8', timeout: 120_000 } as const;
    const biome = join(root, 'node_modules/.bin/biome');
    const text = path.endsWith('.md')
      ? options.input
      : execFileSync(biome, ['format', '--stdin-file-path', path], options);
    await expect(text).toMatchFileSnapshot(join(root, path));
  },
);

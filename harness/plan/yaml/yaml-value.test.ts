import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import * as z from 'zod/mini';
import { suiteFolder } from '#foundation/testing';
import { loadDefinition } from '../../../systems/load-definition.ts';
import * as is from './schema-values.ts';
import { YamlValue } from './yaml-value.ts';

const folder = suiteFolder('yaml-value-');

function saved(name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

/** The key `it` of a file, as `schema` reads it. */
function valueIn<Value>(text: string, schema: is.Schema<Value>): Value {
  return YamlValue.read('f.yaml', text).parsed(z.object({ it: schema })).it;
}

const texts = is.byName(is.text, '{ a: b }');

describe('a merge key', () => {
  const maps = 'one: &one { a: 1, b: 1 }\ntwo: &two { <<: *one, b: 2, c: 2 }\n';

  test.each([
    ['{ <<: *one, b: 9 }', { a: '1', b: '9' }],
    ['{ b: 9, <<: *one }', { a: '1', b: '9' }],
    ['{ <<: *two }', { a: '1', b: '2', c: '2' }],
    ['{ <<: [*one, *two] }', { a: '1', b: '1', c: '2' }],
  ])('in %s gives %o', (map, expected) => {
    expect(valueIn(`${maps}it: ${map}`, texts)).toEqual(expected);
  });

  test.each([
    ['it: { <<: text }', 'f.yaml:1: "<<" takes a map'],
    ['it: &it { <<: *it }', 'f.yaml:1: "<<" merges a map into itself'],
    ['it:\n  <<: *missing', 'f.yaml:2: *missing has no anchor'],
  ])('is refused in %j', (text, why) => {
    expect(() => valueIn(text, texts)).toThrow(why);
  });

  test('reads each map once, however often it is merged', () => {
    const levels = Array.from({ length: 60 }, (_, n) => `m${n + 1}: &m${n + 1} { <<: [*m${n}, *m${n}] }`);
    expect(valueIn(['m0: &m0 { a: 1 }', ...levels, 'it: *m60'].join('\n'), texts)).toEqual({ a: '1' });
  });

  test('can take its map from an extra key, which must hold an anchor', () => {
    const keysOf = (text: string): readonly string[] =>
      Object.keys(YamlValue.read('f.yaml', text).parsed(is.fields({ a: is.text })));
    expect(keysOf('x-base: &base { a: 1 }\n.more: { inner: &inner 1 }\n<<: *base')).toEqual(['a']);
    expect(() => keysOf('x-base: { a: 1 }')).toThrow('unknown key "x-base"');
    expect(() => keysOf('base: &base { a: 1 }')).toThrow('name it "x-base"');
  });
});

test('scalars are read as they are written', () => {
  expect(valueIn('it: { a: 3.10, b: 010, c: off, d: " x " }', texts)).toEqual({
    a: '3.10',
    b: '010',
    c: 'off',
    d: 'x',
  });
});

test('amounts take units', () => {
  const amounts = [valueIn('it: 2m', is.time), valueIn('it: 1k', is.size), valueIn('it: 1k', is.wholeNumber(1, 1e6))];
  expect(amounts).toEqual([120_000, 1024, 1000]);
  expect(() => valueIn('\nit: 2G', is.time)).toThrow('f.yaml:2: it takes a time');
});

test.each([
  ['it: [5, 7]', is.text, 'f.yaml:1: "it" takes one value, not a list.'],
  ['it:', is.text, 'f.yaml:1: "it" has no value; add one, or remove it.'],
  ['it: &it [*it]', is.list(is.text), 'f.yaml:1: "it" takes one value, not a list.'],
  [
    'it:\n  - 1\n  - "a\\nb"',
    is.list(is.wholeNumber(1, 9)),
    'f.yaml:3: it has to be a whole number from 1 to 9, not "a\\nb".',
  ],
])('%j is refused at its line', (text, schema: is.Schema, message) => {
  expect(() => valueIn(text, schema)).toThrow(message);
});

test.each(['[', '{"a":', '- ', '? '])('a file with 100,000 levels of %j is refused in one line', (opening) => {
  expect(() => YamlValue.read('f.yaml', `it:\n  ${opening.repeat(100_000)}`)).toThrow(
    /^f\.yaml:2: the file is nested more than 100 levels deep\.$/,
  );
});

test('a tab is reported with its line', () => {
  expect(() => YamlValue.read('f.yaml', 'a:\n  b: 1\n\tc: 2\n')).toThrow('f.yaml:3: this line is indented with a tab');
});

test('a file in UTF-16 is read', () => {
  const bytes = Buffer.from('\uFEFFa: é\r\n', 'utf16le');
  expect(YamlValue.read(saved('little.yaml', bytes)).parsed(texts)).toEqual({ a: 'é' });
  expect(YamlValue.read(saved('big.yaml', bytes.swap16())).parsed(texts)).toEqual({ a: 'é' });
});

describe('the file of a definition', () => {
  const register = { read: 'GET /{key}', write: 'PUT /{key} {value}' };
  const json = JSON.stringify({ process: 'serve {port}', nodes: 4, register }, null, '\t');

  test.each(['kv.json', 'kv.JSON', 'kv.YAML', 'kv.Yml'])('may be %s', async (name) => {
    expect(await loadDefinition(saved(name, json))).toMatchObject({ name: 'kv', definition: { nodes: 4 } });
  });

  test('is refused if it is a folder or has another extension', async () => {
    mkdirSync(join(folder, 'kv'));
    await expect(loadDefinition(join(folder, 'kv'))).rejects.toThrow('is a folder');
    await expect(loadDefinition(saved('kv.toml', ''))).rejects.toThrow('the extension .toml is unknown');
  });
});

test.each([
  ['it:\u00a0 1\nb: 2', 'f.yaml:1: column 4 has a no-break space (U+00A0); replace it with a plain space.'],
  ['it:\n\u2003\u2003a: b', 'f.yaml:2: column 1 has an unusual space (U+2003)'],
  ['it: { a\u200b: b }', 'f.yaml:1: column 8 has a zero-width space (U+200B); remove it.'],
  ['it:\n  a:\u00a0b', 'In line 2, column 5 has a no-break space'],
  ['{"it": {}\u00a0}', 'column 10 has a no-break space'],
])('an invisible character is named: %j', (text, words) => {
  expect(() => valueIn(text, texts)).toThrow(words);
});

test('quotes and comments may have invisible characters', () => {
  expect(valueIn('# a\u00a0b\nit: { "a\u00a0b": "c\u200bd" }', texts)).toEqual({ 'a\u00a0b': 'c\u200bd' });
});

test('a carriage return ends a line, and a pasted code fence is named', () => {
  expect(valueIn('it:\r  a: b\r', texts)).toEqual({ a: 'b' });
  expect(() => valueIn('```yaml\nit: { a: b }\n```\n', texts)).toThrow('f.yaml:1: this line is a code fence');
});

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { loadDefinition } from '../../systems/load-definition.ts';
import { YamlValue } from './yaml-value.ts';

const folder = mkdtempSync(join(tmpdir(), 'yaml-value-'));
afterAll(() => rmSync(folder, { recursive: true }));

function saved(name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

/** The key `it` of a file. */
function valueIn(text: string): YamlValue {
  return YamlValue.parse('f.yaml', text).entries().get('it') ?? expect.fail('the key is missing');
}

function textsOf(value: YamlValue): Readonly<Record<string, string>> {
  return Object.fromEntries(Array.from(value.entries(), ([name, entry]) => [name, entry.text()]));
}

describe('a merge key', () => {
  const maps = 'one: &one { a: 1, b: 1 }\ntwo: &two { <<: *one, b: 2, c: 2 }\n';

  test.each([
    ['{ <<: *one, b: 9 }', { a: '1', b: '9' }],
    ['{ b: 9, <<: *one }', { a: '1', b: '9' }],
    ['{ <<: *two }', { a: '1', b: '2', c: '2' }],
    ['{ <<: [*one, *two] }', { a: '1', b: '1', c: '2' }],
  ])('in %s gives %o', (map, expected) => {
    expect(textsOf(valueIn(`${maps}it: ${map}`))).toEqual(expected);
  });

  test.each([
    ['it: { <<: text }', 'f.yaml:1: "<<" takes a map'],
    ['it: &it { <<: *it }', 'f.yaml:1: "<<" merges a map into itself'],
    ['it:\n  <<: *missing', 'f.yaml:2: *missing has no anchor'],
  ])('is refused in %j', (text, why) => {
    expect(() => valueIn(text).entries()).toThrow(why);
  });

  test('reads each map once, however often it is merged', () => {
    const levels = Array.from({ length: 60 }, (_, n) => `m${n + 1}: &m${n + 1} { <<: [*m${n}, *m${n}] }`);
    expect(textsOf(valueIn(['m0: &m0 { a: 1 }', ...levels, 'it: *m60'].join('\n')))).toEqual({ a: '1' });
  });

  test('can take its map from an extra key, which must hold an anchor', () => {
    const keysOf = (text: string): readonly string[] => [...YamlValue.parse('f.yaml', text).fields(['a']).keys()];
    expect(keysOf('x-base: &base { a: 1 }\n.more: { inner: &inner 1 }\n<<: *base')).toEqual(['a']);
    expect(() => keysOf('x-base: { a: 1 }')).toThrow('unknown key "x-base"');
    expect(() => keysOf('base: &base { a: 1 }')).toThrow('name it "x-base"');
  });
});

test('amounts take units', () => {
  expect([
    valueIn('it: 2m').durationMs(),
    valueIn('it: 1k').sizeBytes(),
    valueIn('it: 1k').wholeNumber(1, 1e6),
  ]).toEqual([120_000, 1024, 1000]);
  expect(() => valueIn('\nit: 2G').durationMs()).toThrow('f.yaml:2: it takes a time');
});

test('a list is refused where one value is expected', () => {
  const list = valueIn('it: [5, 7]');
  for (const read of [
    () => list.wholeNumber(1, 9),
    () => list.durationMs(),
    () => list.oneOf(['5']),
    () => list.text(),
  ]) {
    expect(read).toThrow('f.yaml:1: "it" takes one value, not a list.');
  }
});

test.each(['[', '{"a":', '- ', '? '])('a file with 100,000 levels of %j is refused in one line', (opening) => {
  expect(() => YamlValue.parse('f.yaml', `it:\n  ${opening.repeat(100_000)}`)).toThrow(
    /^f\.yaml:2: the file is nested more than 100 levels deep\.$/,
  );
});

test('a file in UTF-16 is read', () => {
  const bytes = Buffer.from('\uFEFFa: é\r\n', 'utf16le');
  expect(textsOf(YamlValue.read(saved('little.yaml', bytes)))).toEqual({ a: 'é' });
  expect(textsOf(YamlValue.read(saved('big.yaml', bytes.swap16())))).toEqual({ a: 'é' });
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

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv } from 'ajv';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { isObject } from '#foundation';
import { suiteSchema } from '#harness/nightly/testing';
import { YamlValue } from '#harness/plan';
import { parseQuorumSystem, parseRoundFamilies } from '#quorums';
import { yamlSchema } from './definition-schema.ts';

const root = join(import.meta.dirname, '../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const ajv = new Ajv({ strictTypes: true, strictTuples: true });
const validator = (name: string) => ajv.compile(JSON.parse(read(`schemas/${name}.json`)) as object);

/** For each kind of file: its published schema, and what Ballotproof reads it with. */
const kinds = {
  definition: {
    isValid: validator('definition'),
    load: (text: string) => YamlValue.read('f', text).parsed(yamlSchema),
  },
  suite: { isValid: validator('suite'), load: (text: string) => YamlValue.read('f', text).parsed(suiteSchema) },
  quorums: {
    isValid: validator('quorums'),
    load: (text: string) => (text.includes('per-round') ? parseRoundFamilies : parseQuorumSystem)(parse(text)),
  },
};
type Kind = keyof typeof kinds;

/** Whether the published schema and Ballotproof accept a text. */
function answers(kind: Kind, text: string): readonly boolean[] {
  const isValid = kinds[kind].isValid(parse(text));
  try {
    kinds[kind].load(text);
    return [isValid, true];
  } catch {
    return [isValid, false];
  }
}

function kindOf(text: string): Kind | null {
  if (/^(register|client|eventually):/m.test(text)) return 'definition';
  if (/^tests:/m.test(text)) return 'suite';
  return /^\{\s*"system": "/.test(text) ? 'quorums' : null;
}

const files = execFileSync('git', ['ls-files', '*.yaml', '*.yml', '*.json'], { cwd: root, encoding: 'utf8' })
  .trim()
  .split('\n')
  .flatMap((path) => [kindOf(read(path)) ?? []].flat().map((kind) => [path, kind] as const));

test('the repository has files of each kind', () => {
  expect(new Set(files.map(([, kind]) => kind))).toEqual(new Set(Object.keys(kinds)));
});

test.each(files)('%s passes the schema "%s"', (path, kind) => {
  kinds[kind].isValid(parse(read(path)));
  expect(kinds[kind].isValid.errors).toBeNull();
});

const definition = `
$schema: ../schemas/definition.json
x-base: &base { read: "GET /{key}" }
image: 7
versions: { conda: kv, debian: [kv] }
port: 8k
ports: { raft: "2380" }
settings: { version: 3.10, sync: false }
choices: { sync: [true, false], batch: number }
hunt: { settings: { sync: true }, faults: kill, without: [lock] }
load: { concurrency: 10, rate: max, lists: { keysInUse: 3, appendsPerKey: 9, microsMax: 4, scanFraction: 0.5, keys: even } }
start: first-alone
startSeconds: 1m30s
agreeSeconds: 0.5
needs: majority
zones: 3
promisesRecovery: True
deduplicates: "false"
command: [sleep, 5]
files: { /a: 1, /b: { from: b } }
claims: { file: votes, id: "1.{number}", vote: a }
tls: { ca: ca.pem }
fail: 400
register: { <<: *base, write: { request: PUT /, headers: { A: 1 } } }
`;
const suite = `
time-limit: 1h30m
keep: 1.5 GB
tests: [npx ballotproof hunt, { command: "run {a} {b}", a: 1, b: [x, true], weight: 2 }]
known: [{ fingerprint: 123456, ticket: 7, until: 2027-01-31 }]
`;
const samples: readonly (readonly [Kind, string])[] = [
  ['definition', definition],
  ['suite', suite],
  ...[
    '{ $schema: a, system: cardinality, nodes: 5, phase1: 3, classic: 3, fast: 4 }',
    '{ system: lamport, nodes: 5, eF: 0, eC: 2 }',
    '{ system: weighted, weights: [2, 1, 0], phase1: 2, classic: 2, fast: null }',
    '{ system: grid, rows: 2, columns: 3, fastColumns: null }',
    '{ system: explicit, nodes: [a], phase1: [[a]], classic: [[a]], fast: [[a]] }',
    '{ system: zones, zones: { eu: [a] }, phase1: { zones: 1, members: all }, classic: { zones: 1, members: 1 }, fast: null }',
    '{ system: per-round, rounds: [{ system: majority, nodes: 3, fast: null }, { system: singleton, nodes: 3 }] }',
  ].map((text) => ['quorums', text] as const),
];

/** The keys that a user names. */
const freeKeys = new Set(['raft', 'version', 'sync', 'batch', '/a', '/b', 'A', 'a', 'b', 'weight', 'eu', 'x-base']);

/** Copies of `value` in which one key is misspelt, for all keys at all depths. */
function misspellings(value: unknown): readonly unknown[] {
  if (Array.isArray(value))
    return value.flatMap((item, index) => misspellings(item).map((one) => value.with(index, one)));
  if (!isObject(value)) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    const { [key]: _, ...others } = value;
    const deeper = misspellings(inner).map((one) => ({ ...value, [key]: one }));
    return freeKeys.has(key) ? deeper : [{ ...others, [`${key}z`]: inner }, ...deeper];
  });
}

test.each(samples)('the schema "%s" and Ballotproof accept sample %#, and refuse each misspelt key', (kind, text) => {
  expect(answers(kind, text)).toEqual([true, true]);
  const { 'x-base': _, ...merged } = parse(text, { merge: true }) as Readonly<Record<string, unknown>>;
  expect(answers(kind, JSON.stringify(merged))).toEqual([true, true]);
  const wrong = misspellings(merged).map((one) => JSON.stringify(one));
  expect(wrong.filter((one) => answers(kind, one).includes(true))).toEqual([]);
});

test.each([
  ['majority', 'majorty'],
  ['first-alone', 'first'],
  ['8k', '70000'],
  ['8k', 'http'],
  ['1m30s', '90x'],
  ['True', 'yes'],
  ['batch: number', 'batch: numbr'],
  ['rate: max', 'rate: mx'],
  ['keys: even', 'keys: evn'],
  ['fail: 400', 'fail: [200]'],
  ['image: 7', 'image: [a]'],
  ['file: votes', 'file: ../votes'],
  ['1h30m', '15'],
  ['1.5 GB', 'much'],
  ['ballotproof hunt', 'ballotproof hunts'],
  ['2027-01-31', '2027-13-01'],
  ['lamport', 'lampart'],
  ['members: all', 'members: al'],
  ['rows: 2', 'rows: "2"'],
])('both refuse the sample in which %j is %j', (right, wrong) => {
  const [kind, text] = samples.find(([, sample]) => sample.includes(right)) ?? expect.fail('no sample has it');
  expect(answers(kind, text.replace(right, wrong))).toEqual([false, false]);
});

test.each(['client: a', 'process: a', 'process: a\noperations: { pay: POST /pay }'])(
  'the definition %j is incomplete',
  (text) => {
    expect(kinds.definition.isValid(parse(text))).toBe(false);
  },
);

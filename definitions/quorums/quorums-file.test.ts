import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { UsageError } from '#foundation';
import { testFolder } from '#foundation/testing';
import { quorumObjection, usesFastRounds } from '#quorums';
import { readQuorumSystem } from './quorums-file.ts';

const examples = join(import.meta.dirname, '../../examples');
const exampleFiles = readdirSync(examples).filter((name) => name.endsWith('.json'));

describe('the examples', () => {
  test('include one of each kind', () => {
    expect(exampleFiles.map((name) => readQuorumSystem(join(examples, name)).kind).toSorted()).toEqual([
      'explicit',
      'grid',
      'weighted',
      'zones',
    ]);
  });

  test.each(exampleFiles)('%s is safe and has fast rounds', (name) => {
    const system = readQuorumSystem(join(examples, name));
    expect(quorumObjection(system)).toBeNull();
    expect(usesFastRounds(system)).toBe(true);
  });
});

describe('a quorum system', () => {
  const grid = { kind: 'grid', rows: 1, columns: 2, fastColumns: null };
  const text = '{"system":"grid","rows":1,"columns":2,"fastColumns":null}';
  let directory: string;
  beforeEach(() => {
    directory = testFolder('ballotproof-quorums-');
  });

  function file(content: string): string {
    const path = join(directory, 'quorums.json');
    writeFileSync(path, content);
    return path;
  }

  test('is read from a file or from inline JSON', () => {
    expect(readQuorumSystem(file(text))).toEqual(grid);
    expect(readQuorumSystem(text)).toEqual(grid);
    expect(readQuorumSystem(file(`\uFEFF${text}`))).toEqual(grid);
  });

  test.each([
    ['is not JSON', '{"system":\n', /: .*JSON/],
    ['makes no sense', '{"system":"grid","rows":0,"columns":2}', /: the number of rows must be /],
    ['is of no known kind', '{"system":"gird"}', /: unknown quorum system "gird"; did you mean "grid"\?/],
    ['has a duplicate key', '{"system":"grid","rows":1,"columns":2,"rows":2}', /: Duplicate key 'rows'/],
    ['is no object', '7', /: /],
    [
      'has quorums for each round',
      '{"system":"per-round","rounds":[{"system":"majority","nodes":3}]}',
      /: only "ballotproof quorum check" reads quorums for each round; to change the quorums during a run, use --nemesis quorum-change or/,
    ],
    [
      'is nested too deep',
      `{"system":${'['.repeat(100_000)}${']'.repeat(100_000)}}`,
      /: the JSON is nested too deeply\.$/,
    ],
  ])('that %s is rejected with a one-line error that names the file', (_what, content, expected) => {
    const path = file(content);
    expect(() => readQuorumSystem(path)).toThrow(UsageError);
    expect(() => readQuorumSystem(path)).toThrow(`--quorums ${path}`);
    expect(() => readQuorumSystem(path)).toThrow(expected);
    expect(() => readQuorumSystem(path)).toThrow(/^[^\n]*$/);
  });

  test('in a missing file is rejected with a one-line error', () => {
    const path = join(directory, 'missing.json');
    expect(() => readQuorumSystem(path)).toThrow(UsageError);
    expect(() => readQuorumSystem(path)).toThrow(`--quorums ${path}: there is no such file. `);
    expect(() => readQuorumSystem(directory)).toThrow(UsageError);
  });
});

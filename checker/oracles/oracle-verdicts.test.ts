import { describe, expect, test } from 'vitest';
import type { Op } from '../history/op.ts';
import { assertionGoals } from './assertions-hold.ts';
import type { LocalRead, RunRecords } from './oracle.ts';
import { oracleVerdicts } from './oracle-verdicts.ts';
import { sdkAssertions } from './sdk-assertions.ts';

/** Each verdict as `kind checker: sentence`. */
function judged(records: Partial<RunRecords>): string {
  return oracleVerdicts({ nodes: ['n1', 'n2', 'n3'], ops: [], ...records })
    .map(({ checker, verdict }) => {
      const sentences = verdict.kind === 'unknown' ? verdict.reasons : verdict.evidence;
      return `${verdict.kind} ${checker}: ${sentences.join(' ')}`;
    })
    .join('\n');
}

test('without records there is no verdict', () => {
  expect(judged({})).toBe('');
});

describe('hashes', () => {
  const seen = (...texts: readonly string[]): Partial<RunRecords> => ({
    digests: texts.map((text, second) => {
      const [node = '', applied, digest = ''] = text.split(' ');
      return { node, applied: Number(applied), digest, atMs: second * 1000 };
    }),
  });

  test('a node may lag', () => {
    expect(judged(seen('n1 9 a', 'n2 9 a', 'n3 4 b'))).toBe(
      'valid replica hashes: The hashes were equal at 1 point, up to index 9. Never compared: n3.',
    );
  });

  test('a difference counts, although the other node has long moved on and both agree in the end', () => {
    expect(judged(seen('n1 4 a', 'n1 9 c', 'n3 4 b', 'n3 9 c'))).toBe(
      'invalid replica hashes: at the applied index 4, n1 had the hash a (at 0.0 s), but n3 had the hash b (at 2.0 s).',
    );
  });

  test('a node has to agree with its own past', () => {
    expect(judged({ nodes: ['n1'], ...seen('n1 4 a', 'n1 4 b') })).toMatch(/^invalid/);
    expect(judged({ nodes: ['n1'], ...seen('n1 4 a') })).toMatch(/^valid/);
  });

  test('hashes that were never compared prove nothing', () => {
    expect(judged(seen())).toMatch(/^unknown .*no node answered/);
    expect(judged(seen('n1 4 a', 'n2 5 b'))).toMatch(/^unknown .*no two nodes/);
  });
});

describe('local reads', () => {
  const of = (text: string): LocalRead['values'] =>
    Object.fromEntries(text.split(' ').flatMap((value, place) => (value === '-' ? [] : [[`n${place + 1}`, value]])));
  const read = (first: string, again?: string): Partial<RunRecords> => ({
    localReads: [{ key: 'x', values: of(first), ...(again !== undefined && { again: of(again) }) }],
  });

  test('a difference that lasts is a violation', () => {
    expect(judged(read('1 2 -', '1 2 -'))).toMatch(/^invalid local reads: .* the key x is 1 on n1, 2 on n2\.$/);
  });

  test('a write may arrive between the reads', () => {
    expect(judged(read('1 2 2', '2 2 2'))).toMatch(/^valid/);
    expect(judged(read('1 2 2', '2 3 3'))).toMatch(/^unknown .*kept changing/);
  });

  test('a silent node is not compared', () => {
    expect(judged(read('1 1 -'))).toMatch(/^unknown .*n3 never answered/);
  });
});

describe('leaders', () => {
  const led = (...terms: readonly (readonly [string, number | null])[]): Partial<RunRecords> => ({
    leaders: terms.map(([node, term], second) => ({ node, term, source: `at ${second} s` })),
  });

  test('an old leader may still claim its own term', () => {
    expect(judged(led(['n1', 1], ['n2', 2], ['n1', 1], ['n1', null], ['n2', null]))).toMatch(/^valid .*2 terms/);
  });

  test('two leaders of one term are a violation, also at different times', () => {
    expect(judged(led(['n1', 1], ['n2', 2], ['n3', 1]))).toBe(
      'invalid one leader a term: both n1 (at 0 s) and n3 (at 2 s) led the term 1.',
    );
  });

  test('leaders without terms prove nothing', () => {
    expect(judged(led(['n1', null]))).toMatch(/^unknown/);
  });
});

describe('revisions', () => {
  /** `0 x` begins an operation of process 0 on the key x, and `0 x 5` ends it with the revision 5. */
  const history = (...texts: readonly string[]): Partial<RunRecords> => ({
    ops: texts.map((text, index): Op => {
      const [process, key = '', revision] = text.split(' ');
      const op = { index, process: Number(process), f: 'read', key, value: null, timeNs: index, node: 'n1' };
      return revision === undefined ? { ...op, type: 'invoke' } : { ...op, type: 'ok', revision: Number(revision) };
    }),
  });

  test('concurrent operations and other keys may have lower ones', () => {
    expect(judged(history('0 x', '1 x', '1 x 5', '0 x 4', '0 y', '0 y 1', '0 x', '0 x 5'))).toMatch(
      /^valid .*4 responses/,
    );
  });

  test('a later operation must not', () => {
    expect(judged(history('0 x', '1 x', '1 x 5', '0 x 4', '0 x', '0 x 4'))).toMatch(
      /^invalid revisions: for the key x, .* revision 5 \(line 3 .* revision 4 \(line 6 /,
    );
  });
});

describe('assertions', () => {
  const line = (message: string, type: string, more: object = {}): string =>
    JSON.stringify({
      antithesis_assert: {
        message,
        assert_type: type,
        must_hit: true,
        hit: true,
        condition: false,
        location: { file: 'log.go', begin_line: 7, function: 'cut' },
        ...more,
      },
    });
  const written = (...lines: readonly string[]) => ({ assertions: sdkAssertions(lines.join('\n'), 'n2').assertions });

  test('a false `always` and a reached `unreachable` fail, each as a check of its own', () => {
    const lines = [
      line('grows', 'always', { details: { size: 3 } }),
      line('dead', 'reachability', { must_hit: false }),
    ];
    expect(judged(written(...lines)).split('\n')).toEqual([
      'invalid assertion [dead]: "dead" was reached on n2, at log.go:7 in cut.',
      'invalid assertion [grows]: "grows" was false on n2, at log.go:7 in cut, with {"size":3}.',
    ]);
  });

  test('declarations, goals and the complaint of the SDK for Go do not', () => {
    const records = written(
      line('declared', 'always', { hit: false }),
      line('dead', 'reachability', { must_hit: false, hit: false }),
      line('never', 'sometimes'),
      line('once', 'sometimes'),
      line('once', 'sometimes', { condition: true }),
      line('reached', 'reachability', { condition: true }),
      line('Go application under test compiled with CGO enabled', 'always'),
    );
    expect(judged(records)).toBe('valid assertions: The nodes reached 3 assertions. None failed.');
    expect(assertionGoals(records.assertions)).toEqual({
      wanted: ['declared', 'never', 'once', 'reached'],
      met: ['once', 'reached'],
    });
  });

  test('a record counts after a torn one in the same line', () => {
    expect(judged(written(`${line('torn', 'always').slice(0, 40)}${line('whole', 'always')}`))).toMatch(
      /^invalid .*whole/,
    );
  });

  test.each(['NaN', '-Infinity', 'inf'])('a record counts with %s in its details, and has one line', (number) => {
    const text = line('a NaN\nVALID', 'always', { details: { mean: 123 } }).replace('123', number);
    expect(judged(written(text))).toMatch(new RegExp(`^invalid .*"a NaN VALID" was false.*"mean":"${number}"`));
  });

  test.each([null, 0, '', [], {}])('the condition %j is false, as in Python', (condition) => {
    expect(judged(written(line('found', 'always', { condition })))).toMatch(/^invalid/);
    expect(judged(written(line('found', 'always', { condition: [condition] })))).toMatch(/^valid/);
  });

  test.each([
    ['between other events', `{"a":{"b":"}"}}${line('x', 'always')}{"c":1}`],
    ['in several lines', JSON.stringify(JSON.parse(line('x', 'always')), null, 2)],
    ['with a raw tab', line('x', 'always', { details: 'a b' }).replace('a b', 'a\tb')],
  ])('a record counts %s', (_, text) => {
    expect(sdkAssertions(text, 'n2')).toMatchObject({ assertions: [{ result: 'false' }], unclear: [] });
  });

  test.each([
    line('x', 'always').slice(0, -5),
    line('x', 'always').slice(30),
    line('x', 'eventually'),
    line('x', 'always', { condition: 'false' }),
    line('x', 'always', { condition: undefined }),
    line('x', 'always', { hit: 1 }),
    line('x', 'always').replace('antithesis_assert', 'antithesis_assertion'),
  ])('%s is not understood', (text) => {
    expect(sdkAssertions(`{"antithesis_sdk":{}}\n${text}`, 'n2')).toEqual({ assertions: [], unclear: [text] });
  });

  test('a gap, or no sight of an expected assertion, is unknown, and hides no failure', () => {
    const codes = (records: Partial<RunRecords>): readonly string[] =>
      oracleVerdicts({ nodes: [], ops: [], assertionGaps: [], ...records }).map(
        ({ verdict }) => (verdict.kind === 'unknown' ? verdict.code : verdict.kind) ?? '',
      );
    const assertionGaps = [{ node: 'n1', code: 'lost', text: '' }] as const;
    expect(codes({ assertionGaps, ...written(line('x', 'always', { condition: true })) })).toEqual(['assertion-lost']);
    expect(codes({ assertionGaps, ...written(line('x', 'always')) })).toEqual(['invalid']);
    expect(codes({ allowedAssertions: ['x'] })).toEqual([]); // an excuse declares no check
    const declared = written(line('x', 'always', { hit: false }));
    expect(codes(declared)).toEqual(['saw-nothing']);
    expect(codes(written(line('x', 'reachability', { hit: false, must_hit: false })))).toEqual(['valid']);
  });

  test('a definition excuses only the messages that it lists', () => {
    const allowedAssertions = ['disk error'];
    expect(judged({ allowedAssertions, ...written(line('disk error', 'always')) })).toMatch(
      /^valid .*allowed to: "disk error"/,
    );
    expect(judged({ allowedAssertions, ...written(line('disk error twice', 'always')) })).toMatch(/^invalid/);
  });
});

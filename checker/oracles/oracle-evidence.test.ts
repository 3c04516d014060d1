import { describe, expect, test } from 'vitest';
import type { ExactCount } from '../history/exact-count.ts';
import type { Op } from '../history/op.ts';
import type { LocalRead, Probes, RunRecords, SeenRole } from './oracle.ts';
import { oracles, oracleVerdicts } from './oracle-verdicts.ts';

const probes: Probes = {
  declared: [],
  errors: {},
  lateMs: 6000,
  settledMs: 8000,
  writesInTurn: 9,
  terms: { kept: 1, changed: 0 },
  roles: {},
};

function recordsOf(records: Partial<RunRecords>, more: Partial<Probes> = {}): RunRecords {
  return { nodes: ['n1', 'n2'], ops: [], ...records, probes: { ...probes, ...more } };
}

/** Each verdict as `checker code: sentence`, with its kind if it has no code. */
function judged(records: Partial<RunRecords>, more: Partial<Probes> = {}): string {
  return oracleVerdicts(recordsOf(records, more))
    .map(({ checker, verdict }) => {
      const sentences = verdict.kind === 'unknown' ? verdict.reasons : verdict.evidence;
      return `${checker} ${verdict.code ?? verdict.kind}: ${sentences.join(' ')}`;
    })
    .join('\n');
}

/** `n1 4 a 2`: n1 had the hash a at the index 4, in the second 2. */
function hashes(text: string): Partial<RunRecords> {
  const digests = text.split(', ').map((one) => {
    const [node = '', applied, digest = '', second] = one.split(' ');
    return { node, applied: Number(applied), digest, atMs: Number(second) * 1000, lastMs: Number(second) * 1000 };
  });
  return { digests };
}

/** Each answer is a second after the one before, and the last in the second 8. */
function revisions(...all: readonly (ExactCount | null)[]): Partial<RunRecords> {
  const ops = all.flatMap((revision, place): readonly Op[] => {
    const op = { process: 0, f: 'write', key: 'x', value: 1, node: 'n1', timeNs: (9 - all.length + place) * 1e9 };
    return [
      { ...op, index: 2 * place, type: 'invoke' },
      { ...op, index: 2 * place + 1, type: 'ok', ...(revision !== null && { revision }) },
    ];
  });
  return { ops };
}

const goodHashes = hashes('n1 0 a 0, n2 0 a 0, n1 9 b 9, n2 9 b 9');
const written: LocalRead = { key: 'x', values: { n1: '1', n2: '1' }, shows: 'write' };
const follower: SeenRole = { lastMs: 9000, hasFollowed: true };
const leader: SeenRole = { lastMs: 9000, hasFollowed: false, led: { lastMs: 9000, term: 2 } };
const leaders = [{ node: 'n1', term: 2, source: 'here' }];

describe('hashes', () => {
  test.for([
    ['n1 0 a 0, n2 0 a 0, n1 9 b 9', /n2 did not answer "digest" after .* error of n2: 500$/],
    ['n1 4 a 3, n2 4 a 9, n1 7 b 7, n1 9 c 9', /last state of n1, n2 was not compared.* n1 at 9, n2 at 4$/],
    ['n1 0 a 9, n2 0 a 9', /kept the index 0/],
    ['n1 0 a 0, n1 9 a 9, n2 9 a 9', /kept the hash a/],
    ['n1 0 a 0, n1 3 b 2, n1 9 b 9, n2 9 b 9', /kept the hash b/],
    ['n1 0 0 0, n1 9 9 9, n2 9 9 9', /is its applied index/],
  ] as const)('%s proves nothing', ([text, reason]) => {
    const verdict = judged(hashes(text), { errors: { digest: { n2: '500' } } });
    expect(verdict).toMatch(/^replica hashes saw-nothing/);
    expect(verdict).toMatch(reason);
  });

  test('hashes without writes prove nothing', () => {
    expect(judged(goodHashes, { lateMs: null })).toMatch(/saw-nothing: no write/);
  });

  test('an index that goes on without writes is compared where nodes meet', () => {
    expect(judged(hashes('n1 0 a 0, n1 7 b 7, n1 8 b 9, n2 8 b 10, n1 9 b 10'))).toMatch(/^replica hashes valid/);
  });
});

describe('local reads', () => {
  const other: LocalRead = { key: 'y', values: { n1: 'null', n2: 'null' }, shows: 'other', read: '3' };

  test.for<[readonly LocalRead[], RegExp]>([
    [[], /was not used/],
    [[{ key: 'x', values: { n1: 'null', n2: 'null' } }], /had a value that this run wrote/],
    [[written, other], /gave null for the key y on every node, but clients read 3/],
    [[written, { key: 'y', values: { n1: '3' }, again: { n1: '3' } }], /n2 gave no response .* 1 of 2 keys.*: 500$/],
    [[written, { key: 'y', values: { n1: '3', n2: '4' }, again: { n1: '3', n2: '5' } }], /kept changing/],
  ])('%j proves nothing', ([localReads, reason]) => {
    const verdict = judged({ localReads }, { declared: ['localRead'], errors: { localRead: { n2: '500' } } });
    expect(verdict).toMatch(/^local reads saw-nothing/);
    expect(verdict).toMatch(reason);
  });

  test('a write without an answer may arrive before the final reads', () => {
    expect(judged({ localReads: [written, { ...other, mayChange: true }] })).toMatch(/^local reads valid/);
  });
});

describe('leaders', () => {
  const asked = (roles: Probes['roles'], records: Partial<RunRecords> = {}): string =>
    judged(records, { declared: ['leader'], roles, errors: { leader: { n2: '500' } } });

  test.for<[Probes['roles'], RegExp]>([
    [{}, /no node answered "leader". The last error of n2: 500/],
    [{ n1: follower, n2: follower }, /true for no node/],
    [{ n1: { ...leader, led: { lastMs: 2000 } }, n2: follower }, /while the last writes/],
    [{ n1: leader, n2: leader }, /always true for n1, n2/],
    [{ n1: leader, n2: { ...follower, lastMs: 2000 } }, /n2 did not answer/],
  ])('%j proves nothing', ([roles, reason]) => {
    expect(asked(roles)).toMatch(/^leader saw-nothing/);
    expect(asked(roles)).toMatch(reason);
  });

  test('without terms, a follower may answer with an error', () => {
    expect(asked({ n1: { ...leader, led: { lastMs: 9000 } } })).toMatch(/^leader valid/);
  });

  test('a number that changes with the writes is no term', () => {
    expect(judged({ leaders }, { terms: { kept: 0, changed: 2 } })).toMatch(
      /term saw-nothing: .* changed with the writes/,
    );
    expect(judged({ leaders }, { terms: { kept: 1, changed: 2 } })).toMatch(/term valid/);
  });

  test('each leader has to give its term', () => {
    const n2 = { ...follower, led: { lastMs: 8000, term: null } };
    expect(asked({ n1: leader, n2 }, { leaders })).toMatch(/term saw-nothing: n2 led without/);
  });

  test.for([
    [[], /no log has the text "won"/],
    [[...leaders, { node: 'n2', term: null, source: 'there' }], /n2 has "won" there, but no whole number/],
    [[{ node: 'n1', term: 1, source: 'there' }], /n1 led in the end/],
  ] as const)('the lines %j prove nothing, although the answers have terms', ([lines, reason]) => {
    expect(asked({ n1: leader, n2: follower }, { leaders, leaderLog: { text: 'won', lines } })).toMatch(reason);
  });
});

describe('revisions', () => {
  test.for([
    [[null, null], /no response about a key/],
    [[1, 2, null], /the last write on n1 had no/],
    [[5, 5, 5], /never grew/],
    [[1, 2, 2, 2, 2, 2], /no "revision" grew after line 4/],
  ] as const)('%j proves nothing', ([all, reason]) => {
    const verdict = judged(revisions(...all), { declared: ['revision'] });
    expect(verdict).toMatch(/^revisions saw-nothing/);
    expect(verdict).toMatch(reason);
  });

  test('they are exact beyond 2^53', () => {
    expect(judged(revisions('9007199254740993', '9007199254740992'))).toMatch(/^revisions Revision went back/);
    expect(judged(revisions(5, '9007199254740993', '10007199254740992'))).toMatch(/^revisions valid/);
  });
});

test('a cas that always fails proves nothing, if it expected the last written value', () => {
  const history = (expected: number): readonly Op[] =>
    [1, 2, 3, 4, 5]
      .flatMap((): readonly Omit<Op, 'index' | 'process' | 'timeNs'>[] => [
        { type: 'ok', f: 'write', value: 1 },
        { type: 'invoke', f: 'cas', value: [expected, 2] },
        { type: 'fail', f: 'cas', value: [expected, 2], error: '412' },
      ])
      .map((op, index) => ({ ...op, index, process: 0, key: 'x', timeNs: 0 }));
  expect(judged({ ops: history(1) })).toMatch(/^compare-and-set saw-nothing: .* The last error: 412$/);
  expect(judged({ ops: history(3) })).toBe('');
});

describe('planted violations', () => {
  const assertion = { node: 'n1', message: 'm', mustHit: true, place: '', details: '' };
  const good = recordsOf(
    {
      ...goodHashes,
      ...revisions(1, 2),
      localReads: [written],
      leaders,
      leaderLog: { text: 'won', lines: leaders },
      assertions: [{ ...assertion, kind: 'always', result: 'true' }],
      allowedAssertions: ['m'],
    },
    { roles: { n1: leader, n2: follower } },
  );

  test('each oracle detects its own', () => {
    expect(oracleVerdicts(good).map(({ verdict }) => verdict.kind)).toEqual(Array(5).fill('valid'));
  });

  test('an oracle that accepts everything does not pass', () => {
    const blind = oracles.map(({ judge, plant }) => ({ judge: () => judge(good), plant }));
    expect(oracleVerdicts(good, blind).map(({ verdict }) => verdict.code)).toEqual(Array(5).fill('saw-nothing'));
  });
});

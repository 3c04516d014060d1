import { expect, test } from 'vitest';
import { type Answer, answerOf, type Control, type Trial } from './certificate.ts';
import { changeOf, changeOverText, stepWords } from './change-over.ts';
import { controlWords, type Proofs, required, testWords } from './proofs.ts';
import { sizes } from './testing/sizes.ts';

const trial: Trial = { what: 'real nodes', command: '', verdict: 'valid', sentence: '' };
const control: Control = { what: 'amnesia', command: '', seeds: 100, convicted: 7 };
const good = {
  safety: 'safe',
  objection: null,
  isNotForRaft: false,
  trials: [trial],
  controls: [control],
  isInterrupted: false,
  passedText: 'the tests found nothing wrong',
  change: null,
} as const;

type Tests = Omit<Parameters<typeof answerOf>[0], 'proofs'> & Readonly<{ controls: readonly Control[] }>;

/** Each test needs a valid trial, and each control a conviction. */
function plainProofs({ trials, controls }: Tests): Proofs {
  return {
    wanted: [
      ...trials.flatMap(({ what, verdict, sentence }) =>
        verdict === 'invalid' ? [] : required(testWords(what), `${what}: ${sentence}`),
      ),
      ...controls.map(({ what }) => required(controlWords(what), `the tests did not detect ${what}`)),
    ],
    shown: controls.flatMap(({ what, convicted }) => (convicted > 0 ? controlWords(what) : [])),
  };
}

function answerTo(tests: Tests, lost: string | null): Answer {
  const { account: _account, ...answer } = answerOf({ ...tests, proofs: plainProofs(tests) }, lost);
  return answer;
}

test('a lost zone takes the remedy of an unsafe change away', () => {
  const words = stepWords('kv', ['5/3/3/4', '5/3/3/5']);
  const how = { method: 'rolling-restart', isTodayAssumed: false, model: { picks: 'threshold' }, words } as const;
  const tests = { ...good, change: changeOf(sizes('5/3/3/5'), sizes('5/3/3/4'), how) };
  expect(answerTo(tests, null).reason).toMatch(/stop all nodes/i);
  expect(answerTo(tests, 'z1 is lost').reason).toMatch(/^a rolling restart [^.]*\. Also, z1 is lost$/);
});

test('there is no objection if the tests found no violation and caught every broken control', () => {
  expect(answerTo(good, null)).toMatchObject({ verdict: 'valid', words: 'NO OBJECTION FOUND' });
});

test.each([
  [{ safety: 'unsafe', objection: 'two values may be chosen' }, null, 'two values may be chosen'],
  [{}, 'the loss of z1 stops the leader change', 'the loss of z1 stops the leader change'],
  [
    { trials: [trial, { ...trial, verdict: 'invalid', sentence: 'a lost write' }] },
    null,
    'a test failed (real nodes): a lost write',
  ],
  [
    { isInterrupted: true, trials: [{ ...trial, verdict: 'invalid', sentence: 'a lost write' }] },
    null,
    'a test failed (real nodes): a lost write',
  ],
] as const)('%o rules out the change', (changes, lost, reason) => {
  expect(answerTo({ ...good, ...changes }, lost)).toEqual({ verdict: 'invalid', words: 'DO NOT', reason });
});

test.each([
  [{ safety: 'undecided', objection: 'too many steps' }, 'too many steps'],
  [{ isInterrupted: true }, 'the certification was interrupted'],
  [
    { trials: [{ ...trial, verdict: 'unknown', sentence: 'no fault took effect' }] },
    'real nodes: no fault took effect',
  ],
  [{ controls: [control, { ...control, what: 'no-k2a', convicted: 0 }] }, 'the tests did not detect no-k2a'],
  [
    { trials: [trial, { ...trial, what: 'containers', verdict: 'unknown', sentence: 'there was no time to run it' }] },
    'containers: there was no time to run it',
  ],
] as const)('%o is not enough evidence', (changes, reason) => {
  const reasonId = 'safety' in changes ? 'undecidedQuorums' : 'isInterrupted' in changes ? 'cancelled' : 'notTested';
  expect(answerTo({ ...good, ...changes }, null)).toEqual({
    verdict: 'unknown',
    reasonId,
    words: 'NOT ENOUGH EVIDENCE',
    reason,
  });
});

test.each([
  ['rolling-restart', 'DO NOT'],
  ['unknown', 'DO NOT'],
  ['log', 'NO OBJECTION FOUND'],
] as const)('if old and new quorums need not intersect, the method %s gets %s', (method, words) => {
  const change = changeOf(sizes('5/3/3'), sizes('5/4/2'), { method, isTodayAssumed: false });
  expect(answerTo({ ...good, change }, null).words).toBe(words);
});

test.each([
  ['rolling-restart', true],
  ['learners', true],
  ['log', false],
] as const)("without today's quorums, a pass with the method %s is only for a new cluster: %s", (method, says) => {
  const change = changeOf(sizes('5/3/3'), sizes('5/3/3'), { method, isTodayAssumed: true });
  const { verdict, reason } = answerTo({ ...good, change }, null);
  expect([verdict, reason.startsWith('only for a new cluster; ')]).toEqual(['valid', says]);
});

test('without a model, the first words say that quorums or their change are not for Raft', () => {
  const change = changeOf(sizes('5/2/4'), sizes('5/3/4'), { method: 'rolling-restart', isTodayAssumed: false });
  expect([{ isNotForRaft: true }, { change }].map((own) => answerTo({ ...good, ...own }, null))).toMatchObject([
    { verdict: 'valid', reason: expect.stringMatching(/^these quorums are not for Raft/) },
    { verdict: 'valid', reason: expect.stringMatching(/^this change is not for Raft/) },
  ]);
});

test.each([
  [
    {},
    'rolling-restart',
    'valid',
    /^safe only if a leader picks the value with the most votes; all keys have to be rewritten; /,
    /same time only if a leader/,
  ],
  [
    { picks: 'most-votes' },
    'rolling-restart',
    'valid',
    /^safe only if every key is read or written again; the tests/,
    /every key has to be read/,
  ],
  [
    { picks: 'most-votes', catchesUp: true },
    'rolling-restart',
    'valid',
    /^the tests found/,
    /may run at the same time\./,
  ],
  [
    { picks: 'threshold' },
    'rolling-restart',
    'invalid',
    /than its threshold/,
    /^Nodes [^.]* must never.*Stop the writes/,
  ],
  [{}, 'log', 'valid', /^the tests found/, /same time only if a leader/],
] as const)(
  'a smaller fast quorum with the model %j and the method %s is %s',
  (model, method, verdict, reason, page) => {
    const change = changeOf(sizes('5/3/3/5'), sizes('5/3/3/4'), { method, isTodayAssumed: false, model });
    expect(answerTo({ ...good, change }, null)).toMatchObject({ verdict, reason: expect.stringMatching(reason) });
    expect(changeOverText(change)).toMatch(page);
  },
);

test('an inconclusive trial is ignored if another trial of the same test was conclusive', () => {
  const trials = [{ ...trial, verdict: 'unknown' } as const, trial];
  expect(answerTo({ ...good, trials }, null).verdict).toBe('valid');
});

test('no valid trial makes up for one in which the system has complained', () => {
  const stuck = { ...trial, verdict: 'unknown', complaint: 'n2 exited with status 1' } as const;
  for (const trials of [
    [stuck, trial, trial],
    [trial, trial, stuck],
  ])
    expect(answerTo({ ...good, trials }, null)).toMatchObject({
      verdict: 'unknown',
      reason: 'a run ended unknown, and may hide a bug: real nodes: n2 exited with status 1',
    });
});

test('a test that was valid once and then mostly unknown is not enough evidence', () => {
  const open = { ...trial, verdict: 'unknown' } as const;
  expect(answerTo({ ...good, trials: [trial, open, open] }, null).verdict).toBe('unknown');
});

test.each(['members', 'rolling-restart'] as const)(
  'steps by %s whose tests show too little are not ruled out',
  (method) => {
    const change = changeOf(sizes('3/2/2'), sizes('5/3/3'), { method, isTodayAssumed: false });
    for (const trials of [[], [{ ...trial, verdict: 'unknown' } as const]])
      expect(answerTo({ ...good, change, trials, isChangePerformed: false }, null).words).toBe('NOT ENOUGH EVIDENCE');
  },
);

test('an interrupted certificate is DO NOT only after a failed test, or if no way is safe', () => {
  const how = { method: 'rolling-restart', isTodayAssumed: false } as const;
  const interrupted = { ...good, isInterrupted: true, change: changeOf(sizes('5/3/3'), sizes('5/4/2'), how) };
  for (const trials of [[], [trial]])
    expect(answerTo({ ...interrupted, trials }, null)).toMatchObject({
      words: 'NOT ENOUGH EVIDENCE',
      reason: expect.stringMatching(
        /^the certification was interrupted\. Without the steps, a rolling restart can lose/,
      ),
    });
  expect(answerTo({ ...interrupted, trials: [{ ...trial, verdict: 'invalid' }] }, null).words).toBe('DO NOT');
  const change = changeOf(sizes('5/3/3/5'), sizes('5/3/3/4'), { ...how, model: { picks: 'threshold' } });
  expect(answerTo({ ...interrupted, change }, null).words).toBe('DO NOT');
});

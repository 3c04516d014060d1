import { describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { noEvidence } from '#harness/judge';
import { summarizeNight } from '../classify.ts';
import type { NightRecord, NightSummary } from '../night.ts';
import { junitXml } from '../night-junit.ts';
import { nightScreen } from '../night-screen.ts';
import { emptyLedger } from './bug.ts';
import { withBugsOfShard } from './ledger-after.ts';
import { retriesOf } from './retries.ts';
import { ledgerOfNights } from './stored-ledger.ts';

type Night = readonly [commit: string, records: readonly NightRecord[], known?: string];

const common = { kind: 'test', command: 'run set', seed: 1, directory: null, reproduce: '', tookMs: 1 } as const;
const passed: NightRecord = { ...common, verdict: 'valid', sentence: 'fine', fingerprint: null };
const file = { text: '', hash: 'h', symptom: 'abcdef12', failed: 3, runs: 3 };
const retest = { kind: 'regression', command: 'retest bug.yaml', retests: file.hash } as const;

function after(faults: string, changes: Partial<NightRecord> = {}): NightRecord {
  const own = `abcdef12-${faults}`;
  const names = { own, aliases: ['old'] };
  return {
    ...common,
    verdict: 'invalid',
    sentence: 'Lost write.',
    fingerprint: own,
    names,
    standing: 'new',
    ...changes,
  };
}

function needs(trigger: string, changes: Partial<NightRecord> = {}): NightRecord {
  return after(trigger, { isExplained: true, ...changes });
}

function times(count: number, record: NightRecord): readonly NightRecord[] {
  return Array.from({ length: count }, () => record);
}

/** The summary of the last of these nights. */
function last(...nights: readonly Night[]): NightSummary {
  const summaries: NightSummary[] = [];
  for (const [commit, records, fingerprint] of nights) {
    const { bugs = [], passedRuns = {} } = summaries.at(-1) ?? emptyLedger;
    const known = fingerprint === undefined ? [] : [{ fingerprint, ticket: '', until: null }];
    summaries.push(
      summarizeNight({
        suite: { tests: [], controls: [], known },
        records: records.map((record) => ({ systems: [{ name: 'kv', commit }], ...record })),
        ledger: { bugs, passedRuns },
        startedAt: `2027-01-1${summaries.length}T02:00:00.000Z`,
        tookMs: 1,
      }),
    );
  }
  return summaries.at(-1) as NightSummary;
}

const screenOf = (...nights: readonly Night[]): string => unwrapped(nightScreen(last(...nights), 'store'));
const statesOf = (...nights: readonly Night[]): readonly string[] =>
  (last(...nights).bugs ?? []).map(({ state }) => state);

describe('the identity of a bug', () => {
  test('does not depend on the faults that merely came before it', () => {
    expect(last(['a', [after('network+restart'), after('clock')]]).findings).toMatchObject([
      { state: 'new', times: 2 },
    ]);
    const second = last(['a', [after('network+restart')]], ['a', [after('network')]]);
    expect(second).toMatchObject({ findings: [{ state: 'again' }], bugs: [{ id: 'abcdef' }] });
  });

  test('has its explained trigger, which tells it from another bug with its symptom', () => {
    const first: Night = ['a', [after('network+power'), needs('power')]];
    expect(last(first).findings).toMatchObject([{ fingerprint: 'abcdef12-power', times: 2 }]);
    expect(statesOf(first, ['a', [needs('network')]])).toEqual(['open', 'new']);
    expect(statesOf(first, ['a', [after('network')]])).toEqual(['open', 'new']);
    expect(statesOf(first, ['a', [after('clock+power')]])).toEqual(['open']);
  });

  test('has other wrong data of its runs, until that comes alone', () => {
    const garbage = {
      ...after('power', { isWrongData: true }),
      fingerprint: 'bad0-power',
      names: { own: 'bad0-power', aliases: [] },
    };
    const both = (isWrongData: boolean): Night => ['a', [after('power', { isWrongData, moreFindings: [garbage] })]];
    const first: Night = ['a', [after('power')]];
    expect(last(first, both(true))).toMatchObject({
      findings: [{ state: 'again' }, { state: 'again' }],
      bugs: [{ trend: [1, 1] }],
    });
    expect(statesOf(first, both(false))).toEqual(['open', 'new']);
    expect(statesOf(first, both(true), ['a', [garbage]])).toEqual(['open', 'new']);
  });

  test('lets a restart take the place of a partition, unless that would hide a sighting behind a known bug', () => {
    const first: Night = ['a', [needs('network')]];
    const known = 'abcdef12-network';
    expect(statesOf(first, ['a', [after('restart')]])).toEqual(['open']);
    expect(last(first, ['a', [after('restart')], known], ['a', [passed], known]).verdict).toBe('red');
  });
});

describe('a bug that has not shown', () => {
  const first: Night = ['a', [passed, after('power'), passed]];

  test('keeps the night red on the same build, however many runs pass, unless it is known', () => {
    const quiet: Night = ['a', times(1000, passed)];
    expect(screenOf(first, quiet)).toMatch(
      /^RED: 1 open bug, and no new one\.\n+Open: +abcdef +Lost write\. +Since 2027-01-10 \(a\)\. 1 of 1003 runs, none tonight\./,
    );
    expect(junitXml(last(first, ['a', [passed]]))).toContain('failures="1"');
    expect(last(first, ['a', [passed], 'abcdef12-network+power']).verdict).toBe('green');
    expect(last(first, ['a', [passed], 'abcdef12-network']).verdict).toBe('red');
  });

  test('is named in the first line on another build, and is red again on the old one', () => {
    expect(screenOf(first, ['b', [passed]])).toMatch(
      /^GREEN: no bug has shown tonight, but 1 bug is still open \(abcdef\)/,
    );
    expect(last(first, ['b', [passed]], ['a', [passed]]).verdict).toBe('red');
  });

  test('has the same build if an earlier release has only stored less about it', () => {
    const hashed = (build: string): Night => ['a', [{ ...passed, systems: [{ name: 'kv', commit: 'a', build }] }]];
    expect([last(first, hashed('1')).verdict, last(first, hashed('1'), hashed('2')).verdict]).toEqual(['red', 'green']);
  });

  test('keeps the night red after a commit that leaves the programs alone, which may still be shown to be a fix', () => {
    const on = (commit: string, record: NightRecord): NightRecord => ({
      ...record,
      systems: [{ name: 'kv', commit, build: '1' }],
    });
    const frequent: Night = ['', times(5, on('a', after('power')))];
    const verdictAfter = (passes: number): string => last(frequent, ['', times(passes, on('b', passed))]).verdict;
    expect([verdictAfter(2), verdictAfter(20)]).toEqual(['red', 'green']);
  });

  test('is fixed after enough runs for its rate, which may take several nights, and can come back', () => {
    const frequent: Night = ['a', times(5, after('power'))];
    const fixed: readonly Night[] = [frequent, ['b', times(8, passed)], ['c', times(8, passed)]];
    expect(statesOf(...fixed.slice(0, 2))).toEqual(['open']);
    expect(last(...fixed)).toMatchObject({ gone: ['abcdef12-power'], bugs: [{ fixed: { commit: 'c', by: 'runs' } }] });
    expect(last(...fixed, ['c', [passed]]).gone).toEqual([]);
    expect(last(...fixed, ['d', [after('power')]]).findings).toMatchObject([{ state: 'back' }]);
    expect(statesOf(first, ['b', times(300, passed)])).toEqual(['open']);
  });

  test('gets no higher rate from repeated seeds, and no passes from other tests or from hunts that avoid it', () => {
    const again = times(5, after('power', { kind: 'regression' }));
    expect(statesOf(first, ['a', again], ['b', times(50, passed)])).toEqual(['open']);
    const hunt = { command: 'hunt --system kv.yaml' };
    const frequent: Night = ['a', times(5, after('power', hunt))];
    expect(statesOf(frequent, ['b', times(50, passed)])).toEqual(['open']);
    expect(statesOf(frequent, ['b', times(50, { ...passed, ...hunt }), 'abcdef12-power'])).toEqual(['open']);
    const listed = [{ fingerprint: 'abcdef12-power', ticket: '', until: null }];
    expect(statesOf(frequent, ['b', times(50, { ...passed, ...hunt, listed })])).toEqual(['open']);
    expect(statesOf(frequent, ['b', times(50, { ...passed, ...hunt })])).toEqual(['fixed']);
  });
});

describe('an excuse', () => {
  const first: Night = ['a', [after('clock+network')]];
  const entry = { fingerprint: 'abcdef12-network', ticket: '', until: null };

  test.each(['known', 'undecided', 'baseline'] as const)(
    'of a sighting that is %s does not cover an earlier bug',
    (standing) => {
      const other = needs('network', { standing, command: 'hunt' });
      expect(last(first, ['a', [other], entry.fingerprint], ['a', [passed], entry.fingerprint]).verdict).toBe('red');
    },
  );

  test('covers it if its own seed shows the listed trigger', () => {
    const retry = needs('network', { standing: 'known', kind: 'regression', expects: 'abcdef12-clock+network' });
    expect(last(first, ['a', [retry], entry.fingerprint], ['a', [passed], entry.fingerprint]).verdict).toBe('green');
  });

  test('for an undecided finding ends with its entry', () => {
    const open: Night = ['a', [after('clock+network', { standing: 'undecided' })], entry.fingerprint];
    expect([last(open, ['a', [passed], entry.fingerprint]).verdict, last(open, ['a', [passed]]).verdict]).toEqual([
      'green',
      'red',
    ]);
  });

  test('of a definition holds while that has the entry', () => {
    const isKnown = (...nights: readonly Night[]): boolean | undefined => last(...nights).bugs?.[0]?.isKnown;
    expect(isKnown(['a', [needs('network')]], ['b', [{ ...passed, listed: [entry] }]])).toBe(true);
    expect(isKnown(['a', [needs('network', { standing: 'known', entry })]], ['b', [passed]])).toBe(false);
  });
});

describe('the build of a bug', () => {
  const on = (commit: string, record: NightRecord): NightRecord => ({ ...record, systems: [{ name: 'kv', commit }] });

  test('is unchanged while that of one of its tests is, also in another shard', () => {
    const other = { command: 'run set --set version=old' };
    const first: Night = ['a', [needs('power', { test: file }), on('old', needs('power', other))]];
    const fixed = [{ ...passed, ...retest }, passed];
    expect(last(first, ['b', [on('old', { ...passed, ...other }), ...fixed]]).verdict).toBe('red');
    const [merged, shard] = [
      last(['a', [needs('power', { test: file })]], ['b', fixed]),
      last(['a', [needs('power')]], ['a', [passed]]),
    ].map(({ bugs = [] }) => ({ bugs, passedRuns: {} }));
    expect(merged && shard && withBugsOfShard(merged, shard).bugs).toMatchObject([
      { state: 'open', isSameBuild: true },
    ]);
  });

  test('is not one that came after an interruption, although the test file had failed before it', () => {
    const continued: Night = ['a', [needs('power', retest), on('b', { ...passed, resumedAt: 1 })]];
    expect(
      statesOf(['a', [needs('power', { test: file })]], continued, ['b', [{ ...passed, ...retest }, passed]]),
    ).toEqual(['fixed']);
  });

  test('is not known if an earlier release has stored none, and has called the bug gone', () => {
    const old = (record: NightRecord) => ({ startedAt: '', records: [{ ...record, systems: [{ name: 'kv' }] }] });
    const verdictAfter = (...records: readonly NightRecord[]): string =>
      summarizeNight({
        suite: { tests: [], controls: [], known: [] },
        records: [{ ...passed, systems: [{ name: 'kv', build: '1' }] }],
        ledger: ledgerOfNights(records.map(old)),
        startedAt: 'now',
        tookMs: 1,
      }).verdict;
    expect([verdictAfter(after('power')), verdictAfter(after('power'), { ...passed, kind: 'regression' })]).toEqual([
      'red',
      'green',
    ]);
  });
});

describe('the test file of a bug', () => {
  const first: Night = ['a', [needs('power', { test: file })]];
  const passing = [{ ...passed, ...retest }, passed];
  const failing = [needs('restart', retest), passed];

  test('closes it in the first night after its fix', () => {
    expect(screenOf(first, ['b', passing])).toMatch(
      /^GREEN: nothing[^]*^Fixed: +abcdef .*test file passes on 2027-01-11 \(b\)/m,
    );
  });

  test('keeps the night red while it fails, and gets more runs if it has failed only late', () => {
    expect(screenOf(first, ['b', failing])).toMatch(/^RED: 1 open bug[^]*none tonight\. Its test file still fails/);
    const seeds = (...nights: readonly Night[]): number => {
      const [retry] = retriesOf(last(...nights).bugs ?? [], { known: [], tests: [], timeLimitMs: 1 }, () => 'bug.yaml');
      return Number(/--seeds (\d+)/.exec(retry?.command ?? '')?.[1]);
    };
    const evidence = { ...noEvidence, runs: { passed: 2, failed: 1, inconclusive: 0 } };
    const late = needs('power', { ...retest, shown: { wanted: [], evidence } });
    expect([seeds(first), seeds(first, ['b', [late]]) > 12]).toEqual([8, true]);
  });

  test('closes nothing on a build that has the bug, and is dropped then', () => {
    expect(statesOf(first, ['a', passing], ['b', passing])).toEqual(['open']);
    expect(statesOf(first, ['b', failing], ['b', passing])).toEqual(['open']);
    expect(last(first, ['b', [...passing, after('power')]]).bugs).toMatchObject([{ state: 'open', test: null }]);
  });

  test('is not enough if it may be that of another bug', () => {
    const doubtful: Night = ['a', [after('power', { test: { ...file, isDoubtful: true } })]];
    expect(statesOf(doubtful, ['b', passing])).toEqual(['open']);
    expect(statesOf(doubtful, ['b', [...passing, { ...passed, kind: 'regression' }]])).toEqual(['fixed']);
  });

  test('that is a test of the suite needs as many passes as its rate', () => {
    const line = { command: 'retest faults/x.yaml' };
    const passes = (count: number): readonly NightRecord[] => times(count, { ...passed, ...line });
    expect(statesOf(['a', [...passes(50), after('power', line)]], ['b', passes(60)])).toEqual(['open']);
    expect(statesOf(['a', [after('power', line)]], ['b', passes(60)])).toEqual(['fixed']);
  });

  test('that was never tried has to fail once before its pass counts', () => {
    const untried: Night = ['a', [needs('power', { test: { ...file, failed: 0, runs: 0 } })]];
    expect(statesOf(untried, ['b', passing])).toEqual(['open']);
    expect(statesOf(untried, ['a', failing], ['b', passing])).toEqual(['fixed']);
  });

  test('that cannot run makes no red night, and closes nothing', () => {
    const broken: NightRecord = { ...passed, ...retest, verdict: 'failed' };
    expect(last(first, ['b', [broken, passed]])).toMatchObject({ verdict: 'green', bugs: [{ state: 'open' }] });
  });

  test('that shows another bug becomes the test of that one too', () => {
    const crash = { ...after('power', retest), fingerprint: 'c0ffee', names: { own: 'c0ffee', aliases: [] } };
    const { bugs = [] } = last(first, ['b', [crash, passed]]);
    expect(bugs).toMatchObject([{ test: { result: 'unknown' } }, { state: 'new', test: { symptom: 'c0ffee' } }]);
    const own = { ...passed, ...retest, retests: bugs[1]?.test?.hash ?? '' };
    expect(last(first, ['b', [crash, passed]], ['b', [own, passed]])).toMatchObject({
      verdict: 'red',
      bugs: [{}, { test: { result: 'unknown' } }],
    });
    expect(statesOf(first, ['b', [crash, passed]], ['c', [own, ...passing]])).toEqual(['fixed', 'fixed']);
  });
});

test('a stored command with an open quote is not tried again, and its bug stays open', () => {
  const { bugs = [] } = last(['a', [needs('network'), needs('power', { command: 'run set --nemesis "power' })]]);
  expect(bugs.map(({ state }) => state)).toEqual(['new', 'new']);
  const retries = retriesOf(bugs, { known: [], tests: [], timeLimitMs: 1 }, null);
  expect(retries.map(({ command }) => command)).toEqual(['run set']);
});

test('a bug that is not listed is tried again before a known one', () => {
  const { bugs = [] } = last(['a', [needs('network'), needs('power')]]);
  const known = [{ fingerprint: 'abcdef12-network', ticket: '', until: null }];
  const retries = retriesOf(bugs, { known, tests: [], timeLimitMs: 1 }, null);
  expect(retries.map(({ fingerprint }) => fingerprint)).toEqual(['abcdef12-power', 'abcdef12-network']);
});

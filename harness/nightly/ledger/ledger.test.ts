import { describe, expect, test } from 'vitest';
import { noEvidence } from '#harness/judge';
import { summarizeNight } from '../classify.ts';
import type { NightRecord } from '../night.ts';
import { junitXml } from '../night-junit.ts';
import {
  after,
  file,
  last,
  type Night,
  needs,
  passed,
  retest,
  retested,
  screenOf,
  statesOf,
  times,
} from '../testing/made-nights.ts';
import { withBugsOfShard } from './ledger-after.ts';
import { ledgerOfNights } from './stored-ledger.ts';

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

  test('is one crash in the simulator and on real nodes, which read no stack', () => {
    const crash = (own: string, ...aliases: string[]): Night => [
      'a',
      [{ ...after('power'), fingerprint: own, names: { own, aliases } }],
    ];
    const [simulated, real] = [crash('57ac01', 'c0ffee'), crash('c0ffee')];
    expect([statesOf(simulated, real, real, simulated), statesOf(real, simulated, real)]).toEqual([['open'], ['open']]);
    expect(statesOf(simulated, crash('57ac02', 'c0ffee'))).toEqual(['open', 'new']);
    expect(statesOf(simulated, crash('c0ffee-power'))).toEqual(['open', 'new']);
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
      /^RED: 1 open bug, and no new one\.\n+Open: +abcdef +Lost write\. +First seen 2027-01-10 \(a\)\. 1 of 1003 runs, none tonight\./,
    );
    expect(junitXml(last(first, ['a', [passed]]))).toContain('failures="1"');
    expect(last(first, ['a', [passed], 'abcdef12-network+power']).verdict).toBe('green');
    expect(last(first, ['a', [passed], 'abcdef12-network']).verdict).toBe('red');
  });

  test('keeps the night unknown on another build, and is red again on the old one', () => {
    expect(screenOf(first, ['b', [passed]])).toMatch(
      /^UNKNOWN: no bug has shown tonight, but 1 bug is still open \(abcdef\)[^]*^To do: .*Fixes: ID/m,
    );
    expect(junitXml(last(first, ['b', [passed]]))).toMatch(/<skipped message="UNKNOWN: .* the bug abcdef /);
    expect(last(first, ['b', [passed], 'abcdef12-network+power']).verdict).toBe('green');
    expect(last(first, ['b', [passed]], ['a', [passed]]).verdict).toBe('red');
  });

  test('keeps a night unknown that has not tested its system', () => {
    const other = { ...passed, command: 'run queue', systems: [{ name: 'queue', commit: 'b' }] };
    expect(last(first, ['', [other]])).toMatchObject({ reasonId: 'openBug', bugs: [{ isSameBuild: null }] });
  });

  test('has the same build if an earlier release has only stored less about it', () => {
    const hashed = (build: string): Night => ['a', [{ ...passed, systems: [{ name: 'kv', commit: 'a', build }] }]];
    expect([last(first, hashed('1')).verdict, last(first, hashed('1'), hashed('2')).verdict]).toEqual([
      'red',
      'unknown',
    ]);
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
    const fixed: readonly Night[] = [frequent, ['b', times(7, passed)], ['c', times(7, passed)]];
    expect(statesOf(...fixed.slice(0, 2))).toEqual(['open']);
    expect(last(...fixed)).toMatchObject({ gone: ['abcdef12-power'], bugs: [{ fixed: { commit: 'c', by: 'runs' } }] });
    expect(last(...fixed, ['c', [passed]]).gone).toEqual([]);
    expect(last(...fixed, ['d', [after('power')]]).findings).toMatchObject([{ state: 'back' }]);
    expect([40, 80].flatMap((count) => statesOf(first, ['b', times(count, passed)]))).toEqual(['open', 'fixed']);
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
      'unknown',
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
    const fixed = [retested(8), passed];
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
    expect(statesOf(['a', [needs('power', { test: file })]], continued, ['b', [retested(20), passed]])).toEqual([
      'fixed',
    ]);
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
      'unknown',
    ]);
  });
});

describe('the test file of a bug', () => {
  const first: Night = ['a', [needs('power', { test: file })]];
  const passing = [retested(8), passed];
  const failing = [needs('restart', retest), passed];

  test('closes it in the first night after its fix', () => {
    expect(screenOf(first, ['b', passing])).toMatch(
      /^GREEN: nothing[^]*^Fixed: +abcdef .*regression test passes on 2027-01-11 \(b\)/m,
    );
  });

  test('keeps the night red while it fails', () => {
    expect(screenOf(first, ['b', failing])).toMatch(
      /^RED: 1 open bug[^]*none tonight\. Its regression test still fails/,
    );
  });

  test('keeps the passes of a retest that was cut short, as far as its steps took effect', () => {
    const cut = (effects: number): Night => {
      const evidence = { ...noEvidence, runs: { ...noEvidence.runs, passed: 6 }, shown: { runs: 6, step: effects } };
      const wanted = ['runs', 'step'].map((subject) => ({ subject, isRequired: true, why: '', runs: 8 }));
      return ['b', [retested(6, { verdict: 'unknown', shown: { wanted, evidence } }), passed]];
    };
    expect(screenOf(first, cut(6))).toMatch(/^UNKNOWN: [^]*and 6 of the needed 8 runs have passed/);
    expect([6, 1].flatMap((effects) => statesOf(first, cut(6), cut(effects)))).toEqual(['fixed', 'open']);
  });

  test('closes nothing on a build that has the bug, and loses its rate by passing there', () => {
    expect(statesOf(first, ['a', passing], ['b', passing])).toEqual(['open']);
    expect(statesOf(first, ['b', failing], ['b', [retested(50), passed]])).toEqual(['open']);
    expect(last(first, ['b', [...passing, after('power')]]).bugs).toMatchObject([{ test: { failed: 0 } }]);
  });

  test('is not enough if it may be that of another bug', () => {
    const doubtful: Night = ['a', [after('power', { test: { ...file, isDoubtful: true } })]];
    expect(statesOf(doubtful, ['b', [retested(8)]])).toEqual(['open']);
    expect(statesOf(doubtful, ['b', passing])).toEqual(['fixed']);
  });

  test('needs no experiments to tell that it has shown its known bug', () => {
    const open = after('network+power', { ...retest, standing: 'undecided', evidence: 'the time ended' });
    expect(last(first, ['b', [passed, open], 'abcdef12-power'])).toMatchObject({
      verdict: 'green',
      findings: [{ state: 'known' }],
    });
  });

  test('counts for an open bug, although a fixed one has the same file', () => {
    const second: Night = ['c', [needs('clock', { test: file })]];
    expect(statesOf(first, ['b', passing], second, ['d', passing])).toEqual(['fixed', 'fixed']);
  });

  test('gets a rate by failing in the night that has made it', () => {
    const fresh = needs('power', { test: { ...file, failed: 0, runs: 0 } });
    const late = retested(2, { ...needs('power'), ...retest });
    expect(last(['a', [fresh, late]]).bugs).toMatchObject([{ test: { failed: 1, runs: 3, result: 'fails' } }]);
  });

  test('gives way to a better one', () => {
    const [plan, rare] = [
      { ...file, hash: 'plan', failed: 0, runs: 0 },
      { ...file, hash: 'rare', failed: 1, runs: 9 },
    ];
    const kept = (...tests: readonly NonNullable<NightRecord['test']>[]): unknown =>
      last(...tests.map((one): Night => ['a', [after('power', { test: one })]])).bugs?.[0]?.test?.hash;
    const steps = { ...file, hash: 'steps', isShrunk: true };
    expect([kept(plan, rare), kept(rare, plan), kept(rare, file), kept(file, rare), kept(file, steps)]).toEqual([
      'rare',
      'rare',
      'h',
      'h',
      'steps',
    ]);
  });

  test('that is a test of the suite needs as many passes as its rate', () => {
    const line = { command: 'retest faults/x.yaml' };
    const passes = (count: number): readonly NightRecord[] => times(count, { ...passed, ...line });
    expect(statesOf(['a', [...passes(50), after('power', line)]], ['b', passes(60)])).toEqual(['open']);
    expect(statesOf(['a', [after('power', line)]], ['b', passes(60)])).toEqual(['fixed']);
  });

  test('that has never failed needs the passes of the test that has shown the bug', () => {
    const untried: Night = ['a', [passed, needs('power', { test: { ...file, failed: 0, runs: 0 } })]];
    expect(screenOf(untried, ['b', passing])).toContain('9 of the needed 47 runs');
    expect(statesOf(untried, ['b', passing], ['b', [retested(38)]])).toEqual(['fixed']);
  });

  test('with a whole plan has to fail twice before its own rate counts', () => {
    const plan = (failed: number): Night => [
      'a',
      [...times(99, passed), after('power', { test: { ...file, failed, runs: failed } })],
    ];
    expect([1, 2].flatMap((failed) => statesOf(plan(failed), ['b', [retested(40), passed]]))).toEqual([
      'open',
      'fixed',
    ]);
  });

  test('that cannot run makes no red night, and closes nothing', () => {
    const broken: NightRecord = { ...passed, ...retest, verdict: 'failed' };
    expect(last(first, ['b', [broken, passed]])).toMatchObject({ verdict: 'unknown', bugs: [{ state: 'open' }] });
  });

  test('that shows another bug stays the test of its own, and that bug gets the file of the failing run', () => {
    const ofRun = { ...file, symptom: 'c0ffee', hash: 'of the run' };
    const names = { own: 'c0ffee', aliases: [] };
    const crash = { ...after('power', retest), fingerprint: 'c0ffee', names, test: ofRun };
    const { bugs = [] } = last(first, ['b', [crash, passed]]);
    expect(bugs).toMatchObject([{ test: { result: 'unknown' } }, { state: 'new', test: ofRun }]);
    const own = retested(50, { retests: bugs[1]?.test?.hash ?? '' });
    expect(last(first, ['b', [crash, passed]], ['b', [own, passed]])).toMatchObject({
      verdict: 'red',
      bugs: [{}, { test: { result: 'misses' } }],
    });
    expect(statesOf(first, ['b', [crash, passed]], ['c', [own, ...passing]])).toEqual(['fixed', 'fixed']);
  });
});

test('the needed runs of a bug that showed once in a billion are known at once', () => {
  const evidence = { ...noEvidence, runs: { ...noEvidence.runs, passed: 1e9 } };
  const first: Night = ['a', [{ ...passed, shown: { wanted: [], evidence } }, after('power')]];
  expect(screenOf(first, ['b', [passed]])).toMatch(/1 of the needed 19\d{9} runs/);
});

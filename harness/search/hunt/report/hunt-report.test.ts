import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { evidenceOfRun } from '#harness/judge';
import { parseFaultSpecs, partsOf } from '#nemesis';
import { expectOneScreen } from '../../../../cli/testing/screen-limits.ts';
import { violationOfKind } from '../../../judge/failure/testing/violation-of-kind.ts';
import { type MadeRun, madeRun } from '../../../judge/verdict/testing/made-run.ts';
import type { HuntedPlan } from '../runs/hunt-runs.ts';
import { nothingTried } from '../runs/tried.ts';
import { HuntRecord } from './hunt-record.ts';
import type { HuntedSystem } from './hunt-report.ts';
import { huntScreen } from './hunt-screen.ts';
import { huntSummary } from './hunt-text.ts';

/** `kinds`: the faults that the hunt can draw. `nemesis`: those of the user instead. */
type Circumstances = Partial<
  Readonly<
    { hasAllRuns: boolean; isBundled: boolean; nemesis: string } & Record<
      'reached' | 'kinds' | 'slow' | 'listed',
      readonly string[]
    >
  >
>;
type Run = MadeRun & Readonly<{ more?: Partial<HuntedPlan> }>;

/** The summary of a hunt. It also checks that its answer fits one screen. */
function reportOf(runs: readonly Run[], circumstances: Circumstances = {}): string {
  const hunted = huntOf(runs, circumstances);
  expectOneScreen(huntScreen(hunted));
  return huntSummary(hunted);
}

function huntOf(runs: readonly Run[], circumstances: Circumstances = {}): HuntedSystem {
  const { hasAllRuns = true, reached = [], nemesis, slow = [], listed = [] } = circumstances;
  const { kinds = nemesis === undefined ? ['kill', 'pause', 'power'] : [] } = circumstances;
  const asked = parseFaultSpecs(nemesis ?? 'none', ['api', 'db']).flatMap(partsOf);
  const record = new HuntRecord('store', {
    kinds,
    slow,
    listed,
    isBundled: circumstances.isBundled === true,
    asked,
    workloads: ['register', 'set'],
    environment: 'process',
  });
  const counts = { valid: 0, unknown: 0, invalid: 0 };
  for (const [at, { more, ...made }] of runs.entries()) {
    const sources = madeRun(made);
    const { proved, facts } = sources.judgement;
    const evidence = evidenceOfRun(sources);
    const verdict = made.violations ? 'invalid' : evidence.runs.passed > 0 ? 'valid' : 'unknown';
    const one = { faults: [], workload: 'register', set: [], intervalMs: 1000, seed: 1 };
    const ended = { verdict, sentence: '', fingerprint: null, directory: null, tookMs: 1, freshCount: 1 } as const;
    const injected = facts.windows.flatMap(({ names }) => names);
    record.add({ ...ended, number: at + 1, one, proved, injected, evidence, violations: sources.violations, ...more });
    counts[verdict] += 1;
  }
  const known = [{ fingerprint: 'f', ticket: 'ABC-12', until: null }];
  const ending = { store: 'store', firstSeed: 1, durationMs: 1, isInterrupted: false, known };
  const runsMax = hasAllRuns ? runs.length : null;
  return record.report({ counts, reached: new Set(reached) }, { ...ending, runsMax });
}

const kill = { struck: ['kill'] };
const pause = { struck: ['pause'] };
const busy = { verdict: 'unknown', sentence: 'the machine was busy' } as const;
const oldBug = { ...violationOfKind('lost'), standing: { is: 'known', knownAs: 'f' } } as const;
const known = { ...kill, violations: [oldBug] };

test('a hunt whose time ends before it has tried each kind of fault is unknown', () => {
  const within = (...struck: readonly string[]): string => reportOf([{ struck }], { hasAllRuns: false });
  expect(within('kill', 'power')).toMatch(/^UNKNOWN: .* not tested: pause \(.* raise --time-limit\)/);
  expect(within('kill', 'power', 'pause')).toMatch(
    /^VALID: no violation in 1 valid run; 1 workload or setting is untried\.\n/,
  );
});

test('a fault that a bundled definition lists only has to be injected', () => {
  const runs = [{ ...kill, more: { injected: ['kill', 'pause'] } }];
  const listed = ['kill', 'pause'];
  expect(reportOf(runs, { listed, isBundled: true })).toMatch(/^VALID: .*not tested: pause/);
  expect(reportOf(runs, { listed })).toMatch(/^UNKNOWN: .*not tested: pause/);
});

test('a hunt whose time ends before a slow kind of its own choice is valid, and says so', () => {
  const circumstances = { hasAllRuns: false, slow: ['power'] };
  expect(reportOf([kill, pause], circumstances)).toMatch(/^VALID: .*; 1 of 3 kinds of fault is untried/);
  expect(reportOf([kill, pause], { ...circumstances, listed: ['power'] })).toMatch(/^UNKNOWN: /);
});

test('a hunt of a given number of seeds is valid, and says what it never tried', () => {
  expect(reportOf([kill])).toMatch(
    /^VALID: .*; 2 of 3 kinds of fault are untried; [^]*^Not tested: pause, power, the workload set \(/m,
  );
});

test('the screen of a valid hunt has each limit of its sentence, with its reason', () => {
  const runs = [
    { ...known, struck: pause.struck ?? [] },
    { ...kill, muted: ['pause'] },
    { ...kill, findings: [busy] },
    kill,
  ];
  const screen = unwrapped(huntScreen(huntOf(runs)));
  expect(screen).toMatch(/^VALID: no new finding in 2 valid runs\.\nTested: /);
  expect(screen).toMatch(
    /^Not tested: pause, because of ABC-12\.\n +power, the workload set \(.*; raise --seeds\)\.\n/m,
  );
  expect(screen).toMatch(/^Unknown: +Run 3/m);
});

test('the screen of an unknown hunt does not repeat what its first line has left untested', () => {
  const screen = unwrapped(huntScreen(huntOf([kill], { listed: ['power'] })));
  expect(screen).toMatch(
    /^UNKNOWN: .* not tested: power \([^]*^Not tested: also pause, the workload set, for the same/m,
  );
  expect(screen.match(/raise --seeds/g)).toHaveLength(1);
});

test('a fault that the definition lists needs its turn also with a given number of seeds', () => {
  expect(reportOf([kill], { listed: ['power'] })).toMatch(/^UNKNOWN: .* not tested: power \(.* raise --seeds\)/);
});

test('a hunt without a run, or without a fault that took effect, is unknown', () => {
  expect(reportOf([])).toMatch(/^UNKNOWN: no run ended in time/);
  expect(reportOf([{ idle: ['kill'] }])).toMatch(/^UNKNOWN: .* not tested: any fault/);
  expect(reportOf([{}], { nemesis: 'none' })).toMatch(/^VALID: /);
});

test('a hunt lists the assertions that no run made true', () => {
  expect(reportOf([kill], { reached: ['goal: a log is cut', 'goal: a vote', 'met: a vote'] })).toMatch(
    /^1 of 2 assertions came true\.\n {2}Never true: a log is cut\n/m,
  );
});

test('a hunt that waited for a new leader and never saw one is unknown', () => {
  const withChanges = (count: number): string =>
    reportOf([{ ...kill, more: { tried: { ...nothingTried, events: { 'leader-change': count } } } }]);
  expect(withChanges(0)).toMatch(
    /^UNKNOWN: .*the leader never changed; [^]*a node became the leader\. That never happened/,
  );
  expect(withChanges(3)).toMatch(/^VALID: [^]*after a node became the leader \(3\)/);
});

test('a check that saw nothing makes a hunt unknown, unless a run that passed has seen it at work', () => {
  const blind = { ...kill, findings: [{ ...busy, subject: 'check:terms', sentence: 'no node answered' }] };
  const proved = ['check:terms'];
  expect(reportOf([blind])).toMatch(/^UNKNOWN: .* the check "terms" \(no node answered\)/);
  expect(reportOf([{ ...kill, proved }, blind])).toMatch(/^VALID: /);
  expect(reportOf([{ ...known, proved }, blind])).toMatch(/^UNKNOWN: /);
});

test('an action has to succeed in some run', () => {
  const kinds = ['kill', 'compact'];
  const refused = { ...kill, idle: ['compact'], findings: [{ ...busy, subject: 'fault:compact', sentence: '403' }] };
  expect(reportOf([refused], { kinds })).toMatch(/^UNKNOWN: .* compact \(403\)/);
  expect(reportOf([kill], { kinds })).toMatch(/^UNKNOWN: .* compact \(.* raise --seeds\)/);
  expect(reportOf([refused, { struck: ['compact'] }], { kinds })).toMatch(/^VALID: /);
});

test('a fault without effect is named, and makes the hunt unknown if somebody has asked for it', () => {
  const idle = { ...kill, idle: ['power'] };
  expect(reportOf([idle])).toMatch(/^VALID: .* not tested: power \(power never took effect\)/);
  expect(reportOf([idle], { listed: ['power'] })).toMatch(/^UNKNOWN: .*power never took effect/);
  expect(reportOf([idle], { nemesis: 'kill,power' })).toMatch(/^UNKNOWN: .*power never took effect/);
});

test('a fault has to be survived on each node that the user has named', () => {
  const nemesis = 'kill@api,kill@db';
  expect(reportOf([{ struck: ['kill@api'] }], { nemesis })).toMatch(/^UNKNOWN: .* not tested: kill@db /);
  expect(reportOf([{ struck: ['kill@api', 'kill@db'] }], { nemesis })).toMatch(/^VALID: /);
});

test('a fault that took effect only in unknown runs makes the hunt unknown', () => {
  const runs = [kill, { ...pause, findings: [busy] }];
  expect(reportOf(runs)).toMatch(/^UNKNOWN: .* pause \(.* ended unknown\)/);
  expect(reportOf([...runs, pause])).toMatch(/^VALID: .* 1 more ended unknown/);
  const fewHits = [kill, { ...pause, findings: [{ ...busy, demand: 'each-kind' as const }] }];
  expect(reportOf(fewHits)).toMatch(/^VALID: .* not tested: pause /);
  expect(reportOf(fewHits, { nemesis: 'kill,pause' })).toMatch(/^UNKNOWN: /);
});

test('a hunt is unknown if most of its runs are, or if the system has complained in one', () => {
  const hung = { ...kill, findings: [busy] };
  expect(reportOf([kill, hung, hung])).toMatch(/^UNKNOWN: 2 of 3 runs ended unknown/);
  const stuck = { ...kill, findings: [{ ...busy, sentence: 'it answers 500', isComplaint: true }] };
  expect(reportOf([kill, kill, kill, stuck])).toMatch(/^UNKNOWN: .*it answers 500/);
});

test('a known bug leaves a hunt green, which says what it could not test', () => {
  const runs = [
    { ...known, struck: pause.struck ?? [] },
    { ...kill, muted: ['pause'] },
  ];
  expect(reportOf(runs)).toMatch(/^VALID: no new finding in 1 valid run; not tested: pause, because of ABC-12;/);
  expect(reportOf(runs, { listed: ['pause'] })).toMatch(/^VALID: /);
  expect(reportOf([...runs, pause])).not.toContain('not tested');
});

test('a hunt in which a known bug has spoiled every kill is not green', () => {
  const runs = [known, { ...pause, muted: ['kill'] }];
  expect(reportOf(runs)).toMatch(/^UNKNOWN: .* kill, because of ABC-12/);
  expect(reportOf([...runs, kill])).toMatch(/^VALID: /);
});

test('a known bug does not make up for a fault that the user has named, or for all faults', () => {
  expect(reportOf([known, pause], { nemesis: 'kill,pause' })).toMatch(/^UNKNOWN: .* kill, because of ABC-12/);
  expect(reportOf([known, { muted: ['kill'] }])).toMatch(/^UNKNOWN: .* kill, because of ABC-12/);
  expect(reportOf([known])).toMatch(/^UNKNOWN: every run failed with an old bug/);
});

test('a fault of the definition has to take effect, even if the runs avoid it', () => {
  const avoiding = [{ ...pause, muted: ['kill', 'compact'] }];
  expect(reportOf(avoiding, { kinds: ['kill', 'pause'], hasAllRuns: false })).toMatch(/^VALID: .* not tested: kill/);
  expect(reportOf(avoiding, { listed: ['kill'] })).toMatch(/^UNKNOWN: .* not tested: kill/);
  expect(reportOf(avoiding, { kinds: ['pause', 'compact'] })).toMatch(/^UNKNOWN: .* not tested: compact/);
});

test('a fault of the definition is owed until it has taken effect, or three runs have avoided nothing in vain', () => {
  const owedAfter = (...runs: readonly MadeRun[]): readonly string[] => {
    const record = new HuntRecord('store', {
      kinds: ['kill', 'pause'],
      listed: ['kill'],
      asked: [],
      workloads: [],
      environment: 'sim',
    });
    for (const made of runs) {
      const one = { faults: [{ name: 'kill' }], workload: '', set: [], ...(made.muted && { avoided: [] }) };
      record.add({
        verdict: 'valid',
        kind: 'none',
        one,
        evidence: evidenceOfRun(madeRun(made)),
      } as unknown as HuntedPlan);
    }
    return record.owedFaults;
  };
  const [idle, muted] = [{ idle: ['kill'] }, { muted: ['kill'] }];
  expect(owedAfter(muted, idle, muted, idle)).toEqual(['kill']);
  expect([owedAfter(idle, idle, idle), owedAfter(known)]).toEqual([[], []]);
});

test('a known bug does not hide a complaint in its run', () => {
  const stuck = { ...known, findings: [{ ...busy, sentence: 'it answers 500', isComplaint: true }] };
  expect(reportOf([kill, stuck])).toMatch(/^UNKNOWN: .*it answers 500[^]*^Run 2 ended unknown: it answers 500$/m);
});

test('a hunt does not call a run with a known alarm valid', () => {
  const alarmed = { ...kill, violations: [{ ...oldBug, family: 'report' as const }] };
  expect(reportOf([alarmed, alarmed, pause])).toMatch(
    /^VALID: no new finding in 3 runs, of which 2 had only an old alarm, assertion or cost;[^]*: 1 valid, 0 unknown, 2 invalid/,
  );
});

test('a new finding prints the entry that would list it', () => {
  const report = reportOf([known, pause, { ...pause, violations: [violationOfKind('abort', 'report')] }]);
  expect(report).toMatch(/^INVALID: abort\nNew: +abort\nKnown: +ABC-12: lost\n/);
  expect(report.match(/Entry for "known": - \{ fingerprint: "\w{12}" \}/g)).toHaveLength(1);
});

test('the report says whether races were tested, if the program has busy threads', () => {
  const threaded = { ...kill, more: { hasBusyThreads: true } };
  expect(reportOf([kill])).not.toContain('Races');
  expect(reportOf([threaded])).toMatch(/^VALID: .* not tested: races [^]*^Not tested: races /m);
  expect(reportOf([threaded, { ...kill, more: { hasHolds: true } }])).toContain('Races: 1 of 2 runs delayed threads.');
});

const lasting = 'promise:that writes outlast a kill';
const atStake = (count: number): Partial<HuntedPlan> => ({
  promises: [{ subject: lasting, stake: { count, unit: 'key' } }],
});
const lacking = (lacks: string): Partial<HuntedPlan> => ({
  promises: [{ subject: lasting, why: 'try --nemesis', lacks }],
});

test('a hunt adds up the stakes of the runs that have passed', () => {
  const runs = [
    { ...kill, more: atStake(2) },
    { ...pause, more: lacking('kill') },
    { ...kill, more: atStake(3) },
    { ...known, more: atStake(40) },
  ];
  expect(unwrapped(huntScreen(huntOf(runs)))).toMatch(
    /^VALID: .*; 1 of 1 promise was tested and held\.\n[^]*^ +Promises: that writes outlast a kill \(5 keys\)\.$/m,
  );
});

test('a promise that was never at stake gets the reason of the fault that it has lacked', () => {
  const reasonIn = (runs: readonly Run[], circumstances?: Circumstances): string | undefined =>
    huntOf(runs, circumstances).untested.all.find(({ names }) => names.includes('that writes outlast a kill'))?.reason;
  const without = { ...pause, more: lacking('kill') };
  expect(reasonIn([without])).toContain('raise --seeds');
  expect(reasonIn([without], { nemesis: 'pause' })).toContain('try --nemesis');
  expect(reasonIn([{ ...known, more: atStake(1) }, without])).toContain('because of ABC-12');
});

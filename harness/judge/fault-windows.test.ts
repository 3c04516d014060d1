import { expect, test } from 'vitest';
import type { Op } from '#checker';
import type { Fault, WindowFault } from '#interfaces';
import type { NemesisEvent } from '#nemesis';
import { describeFault } from '#nemesis';
import { faultWindows, healingProblems } from './fault-windows.ts';

const kill: Fault = { kind: 'kill', nodes: ['n2', 'n4'] };
const halves: Fault = { kind: 'partition', variant: 'halves', grudge: { n1: ['n2'], n2: ['n1'], n3: [] } };

const line = (seconds: number, value: NemesisEvent, f: string = kill.kind): Op => ({
  index: 0,
  process: 'nemesis',
  type: 'info',
  f,
  value,
  timeNs: seconds * 1e9,
});

const inject = line(1, { phase: 'inject', window: 0, fault: kill, target: 'minority' });
const probe = (seconds: number, effective: boolean) =>
  line(seconds, {
    phase: 'probe',
    window: 0,
    when: seconds < 4 ? 'injected' : 'before-heal',
    fault: kill,
    effective,
    evidence: effective ? 'process 7 is gone' : 'process 7 runs',
  });
const healing = line(6, { phase: 'healing', window: 0, fault: kill });
const heal = line(7, { phase: 'heal', window: 0, fault: kill });

test('a window lasts from the first successful probe until healing starts', () => {
  expect(faultWindows([inject, probe(2, true), probe(5, true), healing, heal])).toEqual([
    {
      number: 1,
      kind: 'kill',
      fault: kill,
      text: 'kill n2, n4',
      outcome: 'effective',
      evidence: 'process 7 is gone',
      injectedNs: 1e9,
      startNs: 2e9,
      endNs: 6e9,
      clocks: [],
      healedNs: 7e9,
    },
  ]);
});

test('a staged fault is described stage by stage, and the probe applies to its last stage', () => {
  const cut = { kind: 'partition', variant: 'tight-fast', grudge: { n2: ['n1'] } } as const;
  const asleep = { kind: 'pause', nodes: ['n3'] } as const;
  const fault: WindowFault = {
    kind: 'quorum',
    variant: 'tight-fast',
    stages: [
      { name: 'first', faults: [cut], forMs: 700 },
      { name: 'last', faults: [cut, asleep], forMs: null },
    ],
  };
  const of = (seconds: number, value: NemesisEvent): Op => line(seconds, value, 'quorum');
  const seen = (effective: boolean) =>
    ({ phase: 'probe', window: 0, when: 'injected', fault, effective, evidence: 'links' }) as const;
  const windowWith = (isSeen: boolean) =>
    faultWindows([
      of(1, { phase: 'inject', window: 0, fault, target: 'quorums', leader: 'n1' }),
      of(3, { phase: 'stage', window: 0, stage: 'last', fault }),
      of(4, seen(isSeen)),
      of(5, { phase: 'healing', window: 0, fault }),
    ])[0];
  expect(windowWith(true)).toMatchObject({
    kind: 'quorum',
    text: 'quorum tight-fast (the leader)',
    outcome: 'effective',
    startNs: 4e9,
    endNs: 5e9,
  });
  expect(windowWith(false)).toMatchObject({ outcome: 'not-effective' });
  expect(describeFault(fault).targets).toBe('n2 receives nothing from n1, then n2 receives nothing from n1 and n3');
});

test('a single probe that misses the fault marks the window as not effective', () => {
  const [window] = faultWindows([inject, probe(2, true), probe(5, false), healing, heal]);
  expect(window).toMatchObject({ outcome: 'not-effective', evidence: 'process 7 runs' });
});

test('an unprobed window is not effective, and an unhealed window ends with the history', () => {
  const [window] = faultWindows([inject, { ...heal, process: 3, value: null, timeNs: 9e9 }]);
  expect(window).toMatchObject({
    outcome: 'not-effective',
    evidence: 'it ended before a probe saw an effect',
    endNs: 9e9,
    healedNs: null,
  });
});

test('a failed step is reported with its error', () => {
  const failed = line(2, { phase: 'failed', window: 0, step: 'inject', fault: kill, error: 'no such process' });
  expect(faultWindows([inject, failed])[0]).toMatchObject({ outcome: 'failed', evidence: 'no such process' });
});

test('without a leader, the window has no target and zero length', () => {
  const none = line(3, { phase: 'no-target', window: 4, plan: { on: 'leader', kind: 'kill' } });
  expect(faultWindows([none])[0]).toMatchObject({ number: 5, outcome: 'no-target', startNs: 3e9, endNs: 3e9 });
});

test('the leader is labeled in the description', () => {
  const leader = line(1, { phase: 'inject', window: 0, fault: kill, target: 'leader', leader: 'n2' });
  expect(faultWindows([leader])[0]?.text).toBe('kill n2, n4 (the leader)');
  const fault: WindowFault = { kind: 'overlap', faults: [halves, kill] };
  const both = line(1, { phase: 'inject', window: 0, fault, target: 'leader', leader: 'n1' }, 'overlap');
  expect(faultWindows([both])[0]?.text).toBe('partition halves + kill n2, n4 (the leader is n1)');
});

test('a clean end has no healing problems; failed audits and healing errors are reported', () => {
  const audit = (healed: boolean) =>
    line(9, { phase: 'audit', window: 0, fault: kill, healed, evidence: 'n2 is gone' });
  expect(healingProblems([heal, line(8, { phase: 'heal-all' }), audit(true)])).toEqual([]);
  expect(
    healingProblems([line(8, { phase: 'heal-all', error: 'n2 did not start' }), audit(false)]).map(
      ({ sentence }) => sentence,
    ),
  ).toEqual(['n2 did not start', 'kill n2, n4: n2 is gone']);
});

test.each([
  { isUnready: true, wereReadyLater: true, problems: 0 },
  { isUnready: true, wereReadyLater: false, problems: 1 },
  { isUnready: false, wereReadyLater: true, problems: 1 },
])(
  'a node that is ready later settles only an audit that found it unready: %j',
  ({ isUnready, wereReadyLater, problems }) => {
    const audit = line(9, { phase: 'audit', window: 0, fault: kill, healed: false, evidence: 'n2', isUnready });
    expect(healingProblems([audit], { wereReadyLater })).toHaveLength(problems);
  },
);

test('a clock fault window includes the clock readings from its probes', () => {
  const clock: Fault = { kind: 'clock', variant: 'bump', skews: { n2: { kind: 'jump', offsetMs: 500 } } };
  const seen = [{ node: 'n2', wallMs: 501, monotonicMs: 0, leaseReads: 7 }];
  const looked = { window: 0, fault: clock, effective: true, evidence: 'ahead' };
  const [window] = faultWindows([
    line(1, { phase: 'inject', window: 0, fault: clock, target: 'one' }, 'clock'),
    line(2, { phase: 'probe', when: 'injected', ...looked, clocks: seen }, 'clock'),
    line(5, { phase: 'probe', when: 'before-heal', ...looked, clocks: [] }, 'clock'),
  ]);
  expect(window).toMatchObject({ kind: 'clock', text: 'clock bump n2', outcome: 'effective', clocks: [seen, []] });
});

test('clock faults are described with the skew of each node', () => {
  const skews = {
    n1: { kind: 'jump', offsetMs: -1250 },
    n2: { kind: 'strobe', offsetsMs: [-500, 2000], everyMs: 50 },
    n3: { kind: 'rate', rate: 1.04 },
  } as const;
  expect(describeFault({ kind: 'clock', variant: 'mixed', skews }).targets).toBe('n1-1.25s n2-0.5s/+2s n3x1.04');
});

test('faults are described briefly, with the nodes or links that they target', () => {
  expect(describeFault(halves).text).toBe('partition halves');
  expect(describeFault(halves).targets).toBe('n1 | n2, bridged by n3');
  expect(describeFault(kill).targets).toBe('n2 n4');
});

test.for([
  [7, 'after n2 acknowledged a write'],
  [null, 'after n2 answered a request'],
] as const)('a fault that follows a request with the value %s comes %s', ([value, words]) => {
  const request: Op = { index: 0, process: 0, type: 'invoke', f: 'visit', value, timeNs: 0 };
  const cue = { on: 'write', node: 'n2', waitedMs: 10 } as const;
  const cued = line(1, { phase: 'inject', window: 0, fault: kill, target: 'minority', cue });
  expect(faultWindows([request, cued]).map((window) => window.cue)).toEqual([words]);
});

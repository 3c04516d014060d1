import { expect, test } from 'vitest';
import type { Op } from '#checker';
import type { NemesisEvent } from '#nemesis';
import { RunProgress } from './run-progress.ts';

const op = (fields: Partial<Op>) =>
  ({ kind: 'op', op: { index: 0, process: 1, type: 'ok', f: 'read', value: null, timeNs: 0, ...fields } }) as const;
const nemesis = (value: NemesisEvent) => op({ process: 'nemesis', type: 'info', f: 'kill', value });
const kill = { kind: 'kill', nodes: ['n2'] } as const;

test('counts ops by outcome, excluding nemesis ops', () => {
  const progress = new RunProgress();
  for (const type of ['invoke', 'ok', 'invoke', 'fail', 'invoke', 'info', 'ok'] as const) progress.take(op({ type }));
  progress.take(nemesis({ phase: 'heal-all' }));
  expect(progress.nextParts()).toEqual(['operations: 2 ok, 1 failed, 1 unknown']);
});

test('names the fault while it is active, and afterwards', () => {
  const progress = new RunProgress();
  progress.take(nemesis({ phase: 'inject', window: 0, fault: kill, target: 'one' }));
  expect(progress.nextParts()).toContain('fault: kill n2');
  progress.take(nemesis({ phase: 'heal', window: 0, fault: kill }));
  expect(progress.nextParts()).toContain('last fault: kill n2');
});

test('names the faults between two lines once, and many of them by their kinds', () => {
  const progress = new RunProgress();
  for (const [window, fault] of [kill, { ...kill, kind: 'pause' as const }, kill, { ...kill }].entries()) {
    progress.take(nemesis({ phase: 'inject', window, fault, target: 'one' }));
    if (window < 3) progress.take(nemesis({ phase: 'heal', window, fault }));
  }
  expect(progress.nextParts().slice(0, -1)).toEqual(['fault: kill n2', 'last faults: kill, pause']);
  expect(progress.nextParts().slice(0, -1)).toEqual(['fault: kill n2']);
});

test('if several nodes claim to lead, names the one in the highest round', () => {
  const progress = new RunProgress();
  const report = (node: string, number: number, leads: boolean) => ({
    node,
    leads,
    round: { number, kind: 'fast' as const },
    roundText: `fast round ${number >> 7}`,
    alarms: [],
  });
  progress.take({
    kind: 'status',
    reports: [report('n1', 257, true), report('n2', 389, true), report('n3', 521, false)],
  });
  expect(progress.nextParts()).toContain('leader: n2');
});

test('a start names its stage, and the node that it waits for', () => {
  const progress = new RunProgress();
  const after = (stage: 'image' | 'readiness', detail: string): string => {
    progress.take({ kind: 'stage', stage, detail });
    progress.take({ kind: 'phase', phase: 'start' });
    return progress.stage({ environment: 'docker', timeLimitMs: 1000 });
  };
  expect(after('image', '')).toBe('preparing the image and the containers');
  expect(after('readiness', 'n2: GET /up → 503')).toBe('waiting for the readiness of n2: GET /up → 503');
});

test('a log is told each phase in words', () => {
  const progress = new RunProgress();
  const lines = (['start', 'workload', 'heal', 'final reads', 'collect', 'judge'] as const).map((phase) => {
    progress.take({ kind: 'phase', phase });
    return progress.phaseLine({ environment: 'sim', timeLimitMs: 30_000 });
  });
  expect(lines).toEqual([
    'starting the nodes',
    'running the workload for about 30 s of virtual time',
    'waiting for the nodes to recover (operations: 0 ok, 0 failed, 0 unknown)',
    'reading the final state',
    'stopping the nodes',
    'checking what the clients saw',
  ]);
});

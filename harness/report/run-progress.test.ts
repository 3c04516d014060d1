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
  expect(progress.line()).toBe('operations: 2 ok, 1 failed, 1 unknown; fault: none');
});

test('names the fault while it is active', () => {
  const progress = new RunProgress();
  progress.take(nemesis({ phase: 'inject', window: 0, fault: kill, target: 'one' }));
  expect(progress.line()).toContain('fault: kill n2');
  progress.take(nemesis({ phase: 'heal', window: 0, fault: kill }));
  expect(progress.line()).toContain('fault: none');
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
  expect(progress.line()).toMatch(/leader: n2$/);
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

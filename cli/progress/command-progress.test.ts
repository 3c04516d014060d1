import { expect, test } from 'vitest';
import { CommandProgress } from './command-progress.ts';
import { RunProgress } from './run-progress.ts';

function runAt(seconds: number): Parameters<CommandProgress['begin']>[0] {
  const progress = new RunProgress();
  progress.take({ kind: 'phase', phase: 'workload' });
  for (const timeNs of [0, seconds * 1e9])
    progress.take({ kind: 'op', op: { index: 0, process: 0, type: 'ok', f: 'read', value: null, timeNs } });
  return { plan: { environment: 'sim', timeLimitMs: 60_000, seed: 7 }, progress };
}

test('it tells the times, the ended runs, and the one under way', () => {
  let nowMs = 0;
  const progress = new CommandProgress('hunt', () => nowMs);
  progress.show({ timeLimitMs: 600_000 });
  progress.begin(runAt(60))('valid');
  progress.begin(runAt(20));
  nowMs = 42_000;
  expect(progress.line()).toBe(
    'hunt: 42 s so far, 9 min 18 s left | 1 run: 1 valid | seed 7: testing, 20 s of about 60 s of virtual time',
  );
  expect(progress.line(60)).toBe('hunt: 42 s so far, 9 min 18 s left | 1 run: 1 valid | seed…');
});

test('a single run has room for its operations', () => {
  const progress = new CommandProgress('run', () => 0);
  progress.begin(runAt(20));
  expect(progress.line()).toContain('of virtual time | operations: 2 ok, 0 failed, 0 unknown');
});

test('many workers and a long step still make one short line', () => {
  const progress = new CommandProgress('hunt', () => 0);
  for (let count = 0; count < 64; count++) progress.begin(runAt(1));
  progress.show({ results: ['no finding'] });
  expect(progress.line()).toBe('hunt: 0 s so far | no finding | 64 runs under way');
  progress.show({ doing: 'a\nlong step '.repeat(50) });
  expect(progress.line()).toMatch(/^hunt: 0 s so far \| no finding \| a long .{60,80}…$/);
});

test('the details of a step come as far as they fit, and end with it', () => {
  const progress = new CommandProgress('nightly', () => 0);
  progress.show({ doing: 'test 1 of 2: hunt kv.yaml' });
  progress.show({ details: ['fault: kill n1', 'x'.repeat(100), '1 test waiting'] });
  expect(progress.line()).toBe('nightly: 0 s so far | test 1 of 2: hunt kv.yaml | fault: kill n1 | 1 test waiting');
  progress.show({ doing: 'shrinking' });
  expect(progress.line()).toBe('nightly: 0 s so far | shrinking');
});

test('a parent gets the fault in force first, and the last one between two runs', () => {
  const progress = new CommandProgress('hunt', () => 0);
  const [calm, faulty] = [runAt(1), runAt(20)];
  const value = { phase: 'inject', window: 0, fault: { kind: 'kill', nodes: ['n1'] }, target: 'one' };
  faulty.progress.take({
    kind: 'op',
    op: { index: 2, process: 'nemesis', type: 'info', f: 'kill', value, timeNs: 2e10 },
  });
  progress.begin(calm);
  const end = progress.begin(faulty);
  expect(progress.partsForParent).toEqual(['fault: kill n1', 'testing, 1 s of about 60 s of virtual time']);
  end('valid');
  expect(progress.partsForParent.slice(0, 2)).toEqual(['last fault: kill n1', '1 run: 1 valid']);
});

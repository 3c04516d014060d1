import { expect, test } from 'vitest';
import { RunProgress } from '#harness/report';
import { CommandProgress } from './command-progress.ts';

function runAt(seconds: number): Parameters<CommandProgress['begin']>[0] {
  const progress = new RunProgress();
  progress.take({ kind: 'phase', phase: 'workload' });
  for (const timeNs of [0, seconds * 1e9])
    progress.take({ kind: 'op', op: { index: 0, process: 0, type: 'ok', f: 'read', value: null, timeNs } });
  return { plan: { environment: 'sim', timeLimitMs: 60_000, seed: 7 }, progress };
}

test('it tells the times, the runs under way and the ended ones', () => {
  let nowMs = 0;
  const progress = new CommandProgress('hunt', () => nowMs);
  progress.show({ timeLimitMs: 600_000 });
  progress.begin(runAt(60))('valid');
  progress.begin(runAt(20));
  nowMs = 42_000;
  expect([progress.title, ...progress.lines]).toEqual([
    'hunt: 42 s so far, 9 min 18 s left, 80 s of virtual time',
    'seed 7: testing, 20 s of about 60 s of virtual time; operations: 2 ok, 0 failed, 0 unknown; fault: none',
    '1 run: 1 valid, 0 unknown, 0 invalid',
  ]);
});

test('many workers do not make the block taller than a terminal', () => {
  const progress = new CommandProgress('hunt', () => 0);
  for (let count = 0; count < 64; count++) progress.begin(runAt(1));
  progress.show({ results: ['no finding'] });
  expect(progress.lines.slice(4)).toEqual(['and 60 more runs', 'no finding']);
});

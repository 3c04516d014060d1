import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readHistory } from '#checker';
import { runFiles } from '#harness/stored';
import { reachedSituations } from './reached-situations.ts';

test('a run reaches changes of leader during a fault, kinds of errors and log lines, and assertions', async () => {
  const files = runFiles(mkdtempSync(join(tmpdir(), 'reached-')));
  onTestFinished(() => rmSync(files.directory, { recursive: true, force: true }));
  const window = (number: number, kind: string) =>
    ['inject', 'heal'].map((phase, half) => ({
      process: 'nemesis',
      type: 'info',
      f: kind,
      value: { phase, window: number, fault: { kind, nodes: ['left'] }, target: null },
      timeNs: (10 * number + 5 * half) * 1e9,
    }));
  const failed = [4001, 4002].flatMap((port, process) => [
    { process, type: 'invoke', f: 'read', value: null, timeNs: 20e9 },
    { process, type: 'fail', f: 'read', value: null, timeNs: 20e9, error: `refused 127.0.0.1:${port}` },
  ]);
  const ops = [...window(0, 'pause'), ...window(1, 'kill'), ...failed];
  writeFileSync(files.history, ops.map((op, index) => `${JSON.stringify({ index, ...op })}\n`).join(''));
  const leaders = [
    { text: 'left', startMs: 0, endMs: 2000 },
    { text: 'left', startMs: 4000, endMs: 10_000 },
    { text: 'right', startMs: 12_000, endMs: 20_000 },
  ];
  const assertions = ['true', 'false'].map((result) => ({
    message: `is ${result}`,
    kind: 'sometimes',
    result,
    mustHit: true,
  }));
  writeFileSync(files.observations, JSON.stringify({ leaders, records: { assertions } }));
  mkdirSync(join(files.nodes, 'left'), { recursive: true });
  const log = [
    '2026-11-22T01:49:15Z 8e9e05c5 votes for left in term 2, see /tmp/run-a/wal',
    '2026-11-22T01:49:16Z deadbeef votes for right in term 13, see /var/other',
    'lost the leader',
  ];
  writeFileSync(join(files.nodes, 'left', 'node.log'), log.join('\n'));
  expect(reachedSituations(files, (await readHistory(files.history)).ops, ['left', 'right'])).toEqual([
    'leader: kill',
    'error: read fail refused',
    'log: votes for in term see',
    'log: lost the leader',
    'goal: is true',
    'goal: is false',
    'met: is true',
  ]);
});

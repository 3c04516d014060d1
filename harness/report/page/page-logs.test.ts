import { appendFileSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { firstErrorLine } from '#foundation';
import { suiteFolder } from '#foundation/testing';
import { LogTimer, NodeFiles } from '#harness/stored';
import { leaderLane } from './leader-lane.ts';
import { pageLogs } from './page-logs.ts';

const folder = suiteFolder('page-logs-');

/** A node that writes each text at its time. */
function logged(node: string, writes: readonly (readonly [number, string])[]): Readonly<{ node: string; log: string }> {
  const files = new NodeFiles(join(mkdtempSync(join(folder, 'run-')), node));
  mkdirSync(files.directory);
  let nowMs = 0;
  const timer = new LogTimer({ files }, { nowNs: () => nowMs * 1e6 });
  for (const [atMs, text] of writes) {
    nowMs = atMs - 20;
    timer.sample();
    appendFileSync(files.log, text);
    nowMs = atMs;
    timer.sample();
  }
  timer.close();
  return { node, log: files.log };
}

const nothing = { events: [], exits: [] };

test('the lines of all nodes are merged by the time at which they began', () => {
  const logs = pageLogs(
    [
      logged('n1', [
        [100, 'ä\nb'],
        [300, 'c\nd'],
      ]),
      logged('n2', [[200, '\u001b[31mred\u001b[0m\u001b[2J\u0008\r\n']]),
    ],
    nothing,
  );
  expect(logs?.rows).toEqual([
    [100, 0, 1, 'ä'],
    [100, 0, 2, 'bc'],
    [200, 1, 1, String.raw`red\u0008`],
    [300, 0, 3, 'd'],
  ]);
  expect(logs?.notes).toEqual([expect.stringContaining('at most 20 ms after')]);
});

test('lines get no time if the run recorded none, or if the log has become shorter', () => {
  const longer = logged('n1', [[100, 'timed\n']]);
  const shorter = logged('n2', [[50, 'a long line\n']]);
  appendFileSync(longer.log, 'later\n');
  writeFileSync(shorter.log, 'other\n');
  const old = { node: 'n3', log: join(folder, 'node.log') };
  writeFileSync(old.log, 'old\n');
  const logs = pageLogs([longer, shorter, old, { node: 'n4', log: folder }], nothing);
  expect(logs?.rows.map(([atMs, , , text]) => `${atMs} ${text}`)).toEqual([
    '100 timed',
    'null later',
    'null other',
    'null old',
  ]);
  expect(logs?.notes.join()).toMatch(/n3: the run recorded no time for 1 .*n4 has no log/);
});

test('a long log keeps the lines around the violation and the faults, and names the others', () => {
  const writes = Array.from({ length: 100 }, (_, at) => [(at + 1) * 100, `at ${at + 1}\n`.repeat(50)] as const);
  const events = [
    { kind: 'fault', atMs: 2000, text: '' },
    { kind: 'violation', atMs: 7000, text: '' },
  ] as const;
  const logs =
    pageLogs([logged('n1', writes)], { events, exits: [], budgetBytes: 10_000 }) ?? expect.fail('it has a log');
  const lines = logs.rows.filter(([, , line]) => line > 0);
  expect([...new Set(lines.map(([atMs]) => atMs))]).toEqual([100, 2000, 2100, 6900, 7000, 7100, 7200, 10_000]);
  expect(logs.rows.filter(([, , line]) => line === 0)).toHaveLength(3);
  expect(logs.notes.at(-1)).toContain(`${5000 - lines.length} of 5000 lines are left out`);
  expect(logs.openAtMs).toBe(7000);
});

test('a crash shows its first error line, and not an earlier error or one of the next start', () => {
  const node = logged('n1', [
    [100, 'fatal: long ago\n'],
    [5010, 'error: no peer\npanic: lost entry\npanic: again\n'],
    [6000, 'fatal: next\n'],
  ]);
  const logs = pageLogs([node], {
    events: [],
    exits: [{ node: 'n1', atNs: 5e9, status: 'exited with status 2', logTail: 'error: no peer\npanic: lost entry' }],
  });
  expect(logs?.events.map(({ text }) => text)).toEqual([
    'n1 ended by itself at 5.00 s (exited with status 2): panic: lost entry',
  ]);
  expect(logs?.openAtMs).toBe(5000);
});

test('a panic in Rust is quoted with its message, which is on the next line', () => {
  const node = logged('n1', [[5010, "thread 'main' panicked at src/log.rs:7:9:\nthe index is behind\n"]]);
  const exits = [
    {
      node: 'n1',
      atNs: 5e9,
      status: 'exited with status 101',
      logTail: "thread 'main' panicked at src/log.rs:7:9:\nthe index is behind",
    },
  ];
  expect(pageLogs([node], { events: [], exits })?.events[0]?.text).toMatch(/src\/log.rs:7:9: the index is behind$/);
});

test.each([
  [['throw new Error("x");', '^', 'Error: x', '    at main'], 2],
  [['Traceback (most recent call last):', '  raise ValueError()', 'ValueError: x'], 2],
  [['an error, retrying', 'Exception in thread "main" java.lang.IllegalStateException'], 1],
  [['listening', 'good-bye'], -1],
])('the first error line of %j is %i', (lines, expected) => {
  expect(firstErrorLine(lines)).toBe(expected);
});

test('the lane of the leader covers the run, and names no leader where none was seen', () => {
  const lane = leaderLane(
    [
      { node: 'n1', text: 'n1', startMs: 1, endMs: 3 },
      { node: 'n2', text: 'n2', startMs: 5, endMs: 5 },
    ],
    9,
  );
  expect(lane.map(({ text, startMs, endMs }) => `${startMs}-${endMs} ${text}`)).toEqual([
    '0-1 not known',
    '1-3 n1',
    '3-5 not known (before: n1, after: n2)',
    '5-5 n2',
    '5-9 not known (before: n2)',
  ]);
});

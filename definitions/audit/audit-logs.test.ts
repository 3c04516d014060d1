import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { cutLog } from '#foundation';
import { equalNodes } from '#nemesis';
import { auditLogs, type LoggedRun } from './audit-logs.ts';

/** The alarms and findings of one log. */
async function audited(
  text: string,
  { isSideService = false, ...run }: Partial<LoggedRun & { isSideService: boolean }>,
  limitBytes?: number,
): Promise<readonly string[]> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'logs-'));
  const log = join(folder.path, 'node.log');
  writeFileSync(log, text);
  if (limitBytes !== undefined) cutLog(log, limitBytes);
  const files = [{ node: 'n1', log, journal: null, trace: null, isSideService }];
  const { alarms, findings } = await auditLogs(files, {
    ...equalNodes(['n1', 'n2']),
    alarms: [],
    allowedAlarms: [],
    faults: [],
    ops: [],
    ...run,
  });
  return [
    ...alarms.map(({ message }) => message),
    ...findings.map(({ verdict, sentence }) => `${verdict}: ${sentence}`),
  ];
}

const log = 'started\nWARNING: DATA RACE\n2 lost pages\nWARNING: DATA RACE\n';
const alarms = ['/[1-9] lost/'];

test('of a side service, only the alarms of the definition count', async () => {
  expect(await audited(log, { alarms, isSideService: true })).toEqual(['2 lost pages']);
  expect(await audited(log, { isSideService: true }, 10)).toEqual([]);
});

test('the first report of a kind is quoted', async () => {
  expect(await audited(log, { alarms, allowedAlarms: [] })).toEqual([
    '2 lost pages',
    'invalid: n1 has a data race in line 2 of its log: WARNING: DATA RACE',
  ]);
});

test('allowed lines are no violation, but are mentioned', async () => {
  expect(await audited(log, { alarms, allowedAlarms: ['DATA RACE', '/^2 l/'] })).toEqual([
    'valid: "allowedAlarms" suppresses 3 of the lines of n1, the first in line 2 of its log: WARNING: DATA RACE',
  ]);
});

test('a value that a client wrote is no report', async () => {
  const ops = [{ type: 'invoke', value: 'WARNING: DATA RACE' } as Op];
  expect(await audited(log, { allowedAlarms: [], ops })).toEqual([]);
});

test('a bus error is excused only by a fault that can fail a mapped file', async () => {
  expect(await audited('Bus error\n', { allowedAlarms: [], faults: ['disk:full'] })).toEqual([]);
  expect(await audited('Bus error\n', { allowedAlarms: [], faults: ['kill'] })).toHaveLength(1);
});

test('a pattern that never finishes makes the verdict unknown', async () => {
  const run = { alarms: ['/(a+)+$/'], allowedAlarms: [], timeoutMs: 50 };
  expect(await audited(`${'a'.repeat(80)}b\n`, run)).toEqual([expect.stringMatching(/^unknown: .* took too long/)]);
});

test('a log names the terms that its node has led', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'logs-'));
  const files = [{ node: 'n1', log: join(folder.path, 'node.log'), journal: null, trace: null }];
  writeFileSync(join(folder.path, 'node.log'), 'became candidate at term 2\n{"msg":"8e became leader at term 3"}\n');
  const { leaders } = await auditLogs(files, {
    ...equalNodes(['n1', 'n2']),
    alarms: [],
    allowedAlarms: [],
    faults: [],
    ops: [],
    leaderLog: 'became leader at term',
  });
  expect(leaders.filter(({ term }) => term !== null)).toMatchObject([
    { node: 'n1', term: 3, source: 'in line 2 of its log' },
  ]);
});

test('an alarm is found wherever a long line is divided, and the next line keeps its number', async () => {
  const text = `${'.'.repeat(2 ** 21 - 3)}7 lost pages${'.'.repeat(2 ** 21)}\r\nWARNING: DATA RACE`;
  expect(await audited(text, { alarms: ['7 lost pages'], allowedAlarms: [] })).toEqual([
    expect.stringMatching(/^.{1,10000}$/),
    'invalid: n1 has a data race in line 2 of its log: WARNING: DATA RACE',
  ]);
});

test('a log that was cut does not pass, and has no half line', async () => {
  expect(await audited(log, { alarms: ['WARN'], allowedAlarms: [] }, 14)).toEqual([
    expect.stringMatching(/^unknown: .* was cut/),
  ]);
});

test.each([
  ['panic: runtime error: invalid memory address\n[signal SIGSEGV: segmentation violation]', 0],
  ['ReferenceError: job is not defined', 0],
  ['WARNING: DATA RACE', 1],
  ['Segmentation fault', 1],
  ['2 lost pages', 1],
])('"%s" gives a role that restarts %i violations', async (text, count) => {
  const restarting = (node: string) => [{ name: 'worker', nodes: [node], servesClients: false, restarts: true }];
  expect(await audited(`${text}\n`, { alarms, allowedAlarms: [], roles: restarting('n1') })).toHaveLength(count);
  expect(await audited(`${text}\n`, { alarms, allowedAlarms: [], roles: restarting('n2') })).toHaveLength(1);
});

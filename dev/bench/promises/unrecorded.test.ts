import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryDirectory } from '../temporary-directory.ts';
import { checkRecords, type RecordedFault, unrecorded } from './unrecorded.ts';

const fault = (kind: string, node: string, injectedMs: number): RecordedFault => ({
  kind,
  names: [kind],
  text: `${kind} ${node}`,
  targets: node,
  injectedMs,
  startMs: injectedMs,
  endMs: injectedMs + 5000,
});
const faults = [fault('pause', 'n1', 1000), fault('partition', 'n3', 11_000), fault('kill', 'n2', 21_000)];
const page = faults
  .map((one) => `<tr><td>${(one.injectedMs / 1000).toFixed(1)}</td><td>${one.text}</td></tr>`)
  .join('');

test.each([
  ['n1', 6010, 'noticed SIGCONT', true],
  ['n2', 6010, 'noticed SIGCONT', false],
  ['n1', 500, 'noticed SIGCONT', false],
  ['n1', 9000, 'noticed SIGCONT', false],
  ['n1', 8000, 'noticed a standstill for 7000 ms', true],
  ['n2', 8000, 'noticed a standstill for 7000 ms', false],
  ['n1', 19_000, 'noticed a cut link from node 2 for 8000 ms', true],
  ['n1', 6000, 'noticed a cut link from node 2 for 4000 ms', false],
  ['n2', 27_000, 'noticed a start after a kill', true],
  ['n2', 22_000, 'noticed SIGTERM', false],
  ['n1', 3000, 'noticed a jump of the clock by 900 ms', false],
])('a fault explains that %s at %d ms "%s": %s', (node, atMs, text, isRecorded) => {
  expect(unrecorded([{ node, atMs, text }], faults, page)).toEqual(
    isRecorded ? [] : [expect.stringContaining('not in the record')],
  );
});

test('the page has to show the fault itself, and not only one like it', () => {
  const notes = [{ node: 'n1', atMs: 45_000, text: 'noticed SIGCONT' }];
  expect(unrecorded(notes, [...faults, fault('pause', 'n1', 40_000)], page)).toEqual([
    'n1 noticed SIGCONT at 45.0 s, which is not on the page',
  ]);
});

test('a stored run has the notes of its logs, without those after its last event', () => {
  using folder = temporaryDirectory();
  const lines = ['became leader\n', 'noticed SIGCONT\n', 'noticed SIGCONT\n', 'noticed SIGTERM\n'];
  const marks = [100, 6010, 30_000, 40_100].map((atMs, at) => [lines.slice(0, at + 1).join('').length, atMs]);
  const files = {
    'results.json': JSON.stringify({ findings: [], facts: { windows: faults } }),
    'report.html': page,
    'history.jsonl': '{"timeNs":0}\n{"timeNs":40000000000}\n',
    'nodes/n1/node.log': lines.join(''),
    'nodes/n1/log-times.json': JSON.stringify({ marks }),
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder.path, 'tries/one', name)), { recursive: true });
    writeFileSync(join(folder.path, 'tries/one', name), text);
  }
  expect(checkRecords(folder.path)).toEqual({
    noteCount: 2,
    lacks: ['one: n1 noticed SIGCONT at 30.0 s, which is not in the record'],
  });
});

import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { runFiles } from '#harness/stored';
import { cleanersFor } from './cleaners.ts';
import { copyRun } from './copy-run.ts';
import { Stage } from './stage.ts';

const none = { runs: [], projects: [], programs: [], others: [], hosts: [], secrets: {} };
const clean = cleanersFor(
  { ...none, homes: ['/home/ann'], users: ['ann'] },
  { definition: '', planWords: '', isSimulated: true },
);

/** Makes a run beside the stage, and copies it. */
function copied(
  stage: Stage,
  contents: Readonly<Record<string, string | Buffer>>,
  links: readonly string[] = [],
): unknown {
  const files = runFiles(join(stage.temporary, 'stored'));
  const pathOf = (name: string): string => {
    mkdirSync(dirname(join(files.directory, name)), { recursive: true });
    return join(files.directory, name);
  };
  for (const [name, content] of Object.entries(contents)) writeFileSync(pathOf(name), content);
  for (const name of links) symlinkSync(name.includes('.') ? import.meta.filename : import.meta.dirname, pathOf(name));
  return copyRun(stage, { files, nodes: ['n1', 'n2'] }, clean);
}

test('a cleaned log keeps its other bytes and the times of its lines', () => {
  using stage = new Stage();
  const changed = copied(stage, {
    'nodes/n1/node.log': Buffer.from('\xff\nin /home/ann/a\nend\n', 'latin1'),
    'nodes/n1/log-times.json': '{"version":1,"lateMs":null,"marks":[[2,10],[17,20],[21,30]]}',
    'history.jsonl': '{"value":1}\n{"error":"denied to ann"}\n',
  });
  expect(changed).toEqual({ 'history.jsonl': [1], 'nodes/n1/node.log': [1] });
  expect(stage.read('run/nodes/n1/node.log').toString('latin1')).toBe('\xff\nin ~/a\nend\n');
  expect(stage.read('run/nodes/n1/log-times.json').toString()).toContain('[[2,10],[9,20],[13,30]]');
  expect(stage.read('run/history.jsonl').toString()).toBe('{"value":1}\n{"error":"denied to someone"}\n');
});

test('the costs are copied without private names, unless they are damaged', () => {
  const costs = (node: string): string =>
    JSON.stringify({ version: 1, stepMs: 1000, series: [{ kind: 'memory', node, values: [1, null] }] });
  using stage = new Stage();
  copied(stage, { 'costs.json': costs('ann') });
  expect(stage.read('run/costs.json').toString()).toBe(costs('someone'));
  using other = new Stage();
  copied(other, { 'costs.json': '{' });
  expect(other.leftOut.map(({ what }) => what)).toEqual(['run/costs.json']);
});

test('links, data and unknown files are left out', () => {
  using stage = new Stage();
  copied(stage, { 'nodes/n1/data/wal': 'x', 'notes.txt': 'x' }, ['nodes/n1/node.log', 'nodes/n2', 'project']);
  expect([...stage.members]).toEqual([]);
  expect(stage.leftOut.map(({ what }) => what)).toEqual([
    'the data of the nodes',
    'run/nodes/n1/node.log',
    'run/nodes/n2',
    'run/notes.txt',
    'run/project',
  ]);
});

test('a run that names a log outside of itself is refused', () => {
  using stage = new Stage();
  const collected = [{ node: 'n1', journal: null, trace: null, log: '..' }];
  expect(() => copied(stage, { 'observations.json': JSON.stringify({ version: 1, collected }) })).toThrow(
    /outside of it/,
  );
});

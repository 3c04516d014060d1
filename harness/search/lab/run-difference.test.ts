import { hash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { storedHash, writeJson } from '#foundation';
import { testFolder } from '#foundation/testing';
import { type RunFiles, runFiles } from '#harness/stored';
import { beginningDifference, changedInputs, isSameBefore, runDifference } from './run-difference.ts';

function simulated(log: string, record: object = {}): RunFiles {
  const files = runFiles(mkdtempSync(join(tmpdir(), 'run-difference-')));
  onTestFinished(() => rmSync(files.directory, { recursive: true }));
  const machine = { kernel: '6.1', node: 'v24' };
  writeJson(files.simulation, { version: 1, hash: 'a', files: { '/bin/kv': '1' }, variables: {}, machine, ...record });
  writeFileSync(files.trace, gzipSync(''));
  mkdirSync(join(files.nodes, 'n1'), { recursive: true });
  writeFileSync(join(files.nodes, 'n1', 'node.log'), log);
  return files;
}

test('runs with the same hash differ if a log does', () => {
  const stored = simulated('up\nterm 3\n');
  expect(runDifference(stored, simulated('up\nterm 3\n'), ['n1'])).toBeNull();
  const place = 'line 2 of nodes/n1/node.log';
  expect(runDifference(stored, simulated('up\nterm 4\n'), ['n1'])).toEqual({ place, one: 'term 3', other: 'term 4' });
  expect(runDifference(stored, simulated('up\n'), ['n1'])).toEqual({ place, one: 'term 3', other: null });
});

test('a run that was stopped may lack the end of a log, but nothing else', () => {
  const stored = simulated('up\nterm 3\n');
  expect(beginningDifference(stored, simulated('up\nte'), ['n1'])).toBeNull();
  expect(beginningDifference(stored, simulated('down\n'), ['n1'])).toMatchObject({ one: 'up', other: 'down' });
});

test('a run with the plain hash of a secret file compares with one that has its masked hash', async () => {
  const path = join(testFolder('run-difference-'), 'kv.conf');
  writeFileSync(path, 'auth hunter2');
  const now = simulated('', { files: { [path]: await storedHash(path, { PASSWORD: 'hunter2' }) } });
  const changesSince = (text: string): readonly string[] =>
    changedInputs(simulated('', { files: { [path]: hash('sha256', text) } }), now, null);
  expect(changesSince('auth hunter2')).toEqual([]);
  expect(changesSince('sync\nauth hunter2')).toEqual([`the file ${path} has changed`]);
});

test('twins are compared only up to a time', async () => {
  const twin = (log: string, value: number): RunFiles => {
    const files = simulated(log);
    writeJson(join(files.nodes, 'n1', 'log-times.json'), { version: 1, lateMs: null, marks: [[log.length, 20]] });
    writeFileSync(
      files.history,
      `${JSON.stringify({ index: 0, timeNs: 20e6, process: 0, type: 'invoke', f: 'write', value })}\n`,
    );
    return files;
  };
  const sameAt = (other: RunFiles) =>
    Promise.all([10, 30].map((ms) => isSameBefore([twin('a\n', 1), other], ['n1'], ms)));
  expect(await sameAt(twin('a\n', 1))).toEqual([true, true]);
  expect(await sameAt(twin('b\n', 1))).toEqual([true, false]);
  expect(await sameAt(twin('a\n', 2))).toEqual([true, false]);
});

test('every input that differs is named', () => {
  const now = { files: { '/bin/kv': '2' }, variables: { CLASSPATH: '1' }, machine: { kernel: '6.2', node: 'v24' } };
  expect(changedInputs(simulated(''), simulated('', now), 'def', 'abc')).toEqual([
    'the file /bin/kv has changed',
    'the variable CLASSPATH was set only in the new run',
    'the kernel was 6.1, and is 6.2',
    "Ballotproof's commit was abc, and is def",
  ]);
});

test('a project that has moved is no change, but another image or processor is', () => {
  const inputs = (project: string, processor: string) => ({
    folders: { home: null, project },
    files: { [`${project}/kv`]: '1' },
    machine: { kernel: '6.1', node: 'v24', processor },
  });
  const stored = simulated('', inputs('/ci', 'simulated'));
  const again = simulated('', inputs('/laptop', 'Opteron'));
  writeJson(stored.images, { n1: 'sha256:1' });
  writeJson(again.images, { n1: 'sha256:2' });
  expect(changedInputs(stored, again, 'abc')).toEqual([
    'the image of n1 was sha256:1, and is sha256:2',
    'the processor was simulated, and is Opteron',
  ]);
});

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { encodeInputFrame, endLine, headLine, inputsDirectory } from '#cluster-node';
import { testFolder } from '#foundation/testing';
import { callsByName } from './calls.ts';
import { compareRequests } from './compare-requests.ts';
import { readTraffic } from './recorded-seen-traffic.ts';
import type { NodeTraffic } from './seen-traffic.ts';

/** The record of a process that shut down cleanly (`end`), or that was killed. */
function record(incarnation: number, end: readonly string[] = [endLine]): Buffer {
  return encodeInputFrame([headLine({ node: 'n1', incarnation }), '[1,2,3,[]]', ...end]);
}

/** The traffic that the witness reads from a node with these records, by process number. */
function sightingsOf(records: Readonly<Record<string, Buffer>>, disksLose = false): readonly NodeTraffic[] {
  const data = testFolder('recorded-sightings-');
  mkdirSync(join(data, inputsDirectory));
  for (const [name, bytes] of Object.entries(records)) writeFileSync(join(data, inputsDirectory, name), bytes);
  const files = [{ node: 'n1', journal: join(data, 'journal'), trace: null, log: null }];
  return readTraffic(files, { nodes: ['n1'], disksLose });
}

test('the record of a node is complete when it covers every process until exit', () => {
  expect(sightingsOf({ 1: record(1), 2: record(2) })).toMatchObject([{ isWhole: true, hasAllLives: true }]);
});

test('a killed process loses only the end of its record', () => {
  expect(sightingsOf({ 1: record(1, []), 2: record(2) })).toMatchObject([{ isWhole: false, hasAllLives: true }]);
});

test.each([
  ['the node has dropped the records of its first processes', { 2: record(2), 3: record(3) }, false],
  ['a record is damaged', { 1: record(1), 2: Buffer.alloc(20) }, false],
  ['the disk has lost data', { 1: record(1) }, true],
])('whole processes may be missing when %s', (_name, records, disksLose) => {
  expect(sightingsOf(records, disksLose)).toMatchObject([{ isWhole: false, hasAllLives: false }]);
});

test('operations that may have been in a dropped record do not contradict the history', () => {
  const write = { process: 0, f: 'write', key: 'x', value: 1, node: 'n1' };
  const ops: readonly Op[] = [
    { ...write, index: 0, type: 'invoke', timeNs: 0 },
    { ...write, index: 1, type: 'ok', timeNs: 1 },
  ];
  const complaints = (records: Readonly<Record<string, Buffer>>): readonly string[] =>
    compareRequests(callsByName(ops), sightingsOf(records), []);
  expect(complaints({ 2: record(2) })).toEqual([]);
  expect(complaints({ 1: record(1) })).toEqual([
    '1 operations succeeded without having reached a node: operation 0 (write x 1)',
  ]);
});

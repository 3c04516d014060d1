import { readlinkSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { readJson } from '#foundation';
import { testFolder } from '#foundation/testing';
import { preparePaxosRun } from '../../cluster-node/system/plan/prepare-paxos-run.ts';
import { openRun, runFiles } from './run-store.ts';
import { readPlan } from './stored-run.ts';

let storeDirectory: string;
beforeEach(() => {
  storeDirectory = realpathSync(testFolder('ballotproof-store-'));
});

const plan = preparePaxosRun('register', { seed: '7' });
const open = () => openRun({ storeDirectory, plan, startedAt: '20261122T014915' });

test('a run is stored with its plan under its scenario, time and seed, and is linked as latest', () => {
  const { files } = open();
  expect(files.directory).toBe(join(storeDirectory, 'register', '20261122T014915-7'));
  expect(readJson(files.plan)).toEqual({ ...plan, schedule: plan.schedule.steps, roles: undefined });
  expect(readPlan(files)).toEqual(plan);
  expect(realpathSync(join(storeDirectory, 'latest'))).toBe(files.directory);
  expect(readlinkSync(join(storeDirectory, 'latest'))).toBe('register/20261122T014915-7');
});

test('runs that start in the same second get distinct directories and ids', () => {
  const runs = [open(), open(), open()];
  expect(new Set(runs.map(({ files }) => files.directory)).size).toBe(3);
  expect(new Set(runs.map(({ id }) => id)).size).toBe(3);
  expect(realpathSync(join(storeDirectory, 'latest'))).toBe(runs[2]?.files.directory);
});

test('an unwritable store causes a clear error', () => {
  writeFileSync(join(storeDirectory, 'register'), 'not a directory');
  expect(open).toThrow(`cannot create a run in ${storeDirectory}; choose another --store.`);
});

test('a store that takes no files is wrong usage', () => {
  storeDirectory = join(storeDirectory, 'file');
  writeFileSync(storeDirectory, '');
  storeDirectory = join(storeDirectory, 'store');
  expect(open).toThrow(expect.objectContaining({ code: 'USAGE' }));
});

test('a missing file reads as undefined, and a corrupt one throws an error that names it', () => {
  const { plan } = runFiles(storeDirectory);
  expect(readJson(plan)).toBeUndefined();
  writeFileSync(plan, '{');
  expect(() => readJson(plan)).toThrow(`${plan} is not JSON.`);
});

import { readdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { type DecodedInputs, decodeInputs } from '../input-codec.ts';
import type { SteppedBatch } from '../ports.ts';
import { earlierBytesMax, InputFile } from './input-file.ts';

let directory: string;
beforeEach(() => {
  directory = testFolder('ballotproof-inputs-');
});

const life = { node: 'n1', incarnation: 2 };
const batch: SteppedBatch = { events: [{ kind: 'start' }], nowMs: 1.5, wallMs: 2, effects: [], failure: null };
const written = (): DecodedInputs | null => decodeInputs(readFileSync(join(directory, '2')));

test('flushed batches are in the file, and others are lost in a crash', () => {
  const file = new InputFile(directory, 0, life);
  file.record(batch);
  file.flush();
  file.record(batch);
  expect(written()).toMatchObject({ ...life, batches: [{ nowMs: 1.5 }], end: 'cut', tornBytes: 0 });
  file.end();
  expect(written()).toMatchObject({ batches: [{}, {}], end: 'whole' });
  file.record(batch);
  file.flush();
  expect(written()?.batches).toHaveLength(2);
});

test('a full buffer is written at once, without waiting for the next flush', () => {
  const file = new InputFile(directory, 0, life);
  const many = { ...batch, events: Array.from({ length: 20_000 }, () => ({ kind: 'start' }) as const) };
  file.record(many);
  expect(written()?.batches).toHaveLength(1);
  file.end();
});

test('a file replaces only a file of the same incarnation', () => {
  writeFileSync(join(directory, '1'), 'of an earlier start');
  writeFileSync(join(directory, '2'), 'torn');
  new InputFile(directory, 0, life).end();
  expect(written()).toMatchObject({ ...life, end: 'whole', tornBytes: 0 });
  expect(readdirSync(directory)).toEqual(['1', '2']);
});

test('the oldest files are removed when the total size of earlier files is too large', () => {
  for (const name of ['8', '9', '10']) {
    writeFileSync(join(directory, name), '');
    truncateSync(join(directory, name), earlierBytesMax / 2); // takes no space on the disk
  }
  new InputFile(directory, 0, { node: 'n1', incarnation: 11 }).end();
  expect(readdirSync(directory).sort()).toEqual(['10', '11', '9']);
});

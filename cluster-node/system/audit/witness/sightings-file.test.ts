import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { SightingCollector } from './sightings.ts';
import { readSightingsFile, sightingsText } from './sightings-file.ts';

function pathWith(text: string): string {
  const directory = mkdtempSync(join(tmpdir(), 'sightings-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const path = join(directory, 'sightings.jsonl');
  writeFileSync(path, text);
  return path;
}

test('the file returns what a node observed', () => {
  const seen = new SightingCollector();
  seen.asked(1.5, 'a');
  seen.answered(2, 'a', { kind: 'ok', value: 1 });
  for (const atMs of [10, 20, 150]) seen.heard(atMs, 'n2');
  seen.active(10);
  const sightings = seen.sightings({ hasAnswers: true });
  expect(sightings.heard.get('n2')).toEqual([0, 1]);
  expect(readSightingsFile(pathWith(sightingsText(sightings)))).toEqual(sightings);
});

test('a missing file returns null, and a damaged one is rejected with a one-line error', () => {
  expect(readSightingsFile('/nowhere/sightings.jsonl')).toBeNull();
  expect(() => readSightingsFile(pathWith('{"version":2}\n'))).toThrow('this ballotproof reads version 1');
  expect(() => readSightingsFile(pathWith('{"version":1}\n["asked",1\n'))).toThrow('is damaged: ["asked",1');
});

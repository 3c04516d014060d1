import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { TrafficCollector } from './seen-traffic.ts';
import { readTrafficFile, trafficText } from './seen-traffic-file.ts';

function pathWith(text: string): string {
  const directory = testFolder('sightings-');
  const path = join(directory, 'sightings.jsonl');
  writeFileSync(path, text);
  return path;
}

test('the file returns what a node observed', () => {
  const seen = new TrafficCollector();
  seen.asked(1.5, 'a');
  seen.answered(2, 'a', { kind: 'ok', value: 1 });
  for (const atMs of [10, 20, 150]) seen.heard(atMs, 'n2');
  seen.active(10);
  const traffic = seen.traffic({ hasAnswers: true });
  expect(traffic.heard.get('n2')).toEqual([0, 1]);
  expect(readTrafficFile(pathWith(trafficText(traffic)))).toEqual(traffic);
});

test('a missing file returns null, and a damaged one is rejected with a one-line error', () => {
  expect(readTrafficFile('/nowhere/sightings.jsonl')).toBeNull();
  expect(() => readTrafficFile(pathWith('{"version":2}\n'))).toThrow('this ballotproof reads version 1');
  expect(() => readTrafficFile(pathWith('{"version":1}\n["asked",1\n'))).toThrow('is damaged: ["asked",1');
});

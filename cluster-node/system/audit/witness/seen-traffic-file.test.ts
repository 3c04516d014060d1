import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { type SeenTraffic, TrafficCollector } from './seen-traffic.ts';
import { readTrafficFile, trafficHead, trafficText } from './seen-traffic-file.ts';

function pathWith(text: string): string {
  const directory = testFolder('sightings-');
  const path = join(directory, 'sightings.jsonl');
  writeFileSync(path, text);
  return path;
}

/** Adds the observations of one second. */
function observe(seen: TrafficCollector, fromMs: number): TrafficCollector {
  seen.asked(fromMs + 1.5, `a${fromMs}`);
  seen.answered(fromMs + 2, `a${fromMs}`, { kind: 'ok', value: 'asked' });
  for (const afterMs of [10, 20, 150]) {
    seen.heard(fromMs + afterMs, 'n2');
    seen.underWay(fromMs + afterMs, 'n2', afterMs === 20);
  }
  seen.active(fromMs + 10);
  return seen;
}

function inArrays({ asked, answered, links, ...rest }: SeenTraffic): unknown {
  const slots = Array.from(links ?? [], ([from, own]) => [from, [...own]]);
  return { ...rest, asked: [...asked], answered: [...(answered ?? [])], slots };
}

test('the file returns what a node observed in all spans of time, as often as it is asked', () => {
  const spans = [0, 1_000].map((fromMs) => observe(new TrafficCollector(), fromMs).traffic({ hasAnswers: true }));
  const whole = observe(observe(new TrafficCollector(), 0), 1_000).traffic({ hasAnswers: true });
  expect(whole.heard.get('n2')).toEqual([0, 1, 10, 11]);
  const read =
    readTrafficFile(pathWith(`${trafficHead}\n${spans.map(trafficText).join('')}`)) ?? expect.fail('it exists');
  expect([inArrays(read), inArrays(read)]).toEqual([inArrays(whole), inArrays(whole)]);
});

test('a missing file returns null, and a damaged one is rejected with a one-line error', () => {
  expect(readTrafficFile('/nowhere/sightings.jsonl')).toBeNull();
  expect(() => readTrafficFile(pathWith('{"version":2}\n'))).toThrow('this ballotproof reads version 1');
  expect(() => readTrafficFile(pathWith('{"version":1}\n["asked",1\n'))).toThrow('is damaged: ["asked",1');
});

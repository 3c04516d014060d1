import { expect, test } from 'vitest';
import type { BuildDifference, FirstDifference } from '#harness/judge';
import { violationOfKind } from '../../judge/failure/testing/violation-of-kind.ts';
import { type Observed, type Symptom, troubleIn } from './observed.ts';
import { outcomeIn } from './outcome-in.ts';
import { counterpart, factsOfTwin, isSameRun } from './twin.ts';

function crashIn(place: string, more: Partial<Symptom> = {}): Symptom {
  const course = { atMs: 100, node: 'n1', onset: { step: 1, operations: 0 }, fault: 'kill', isTrouble: false };
  return { ...violationOfKind(`crash SIGABRT in ${place}`, 'report'), place, ...course, ...more };
}

const none: BuildDifference = { kind: 'none', untilMs: 102 };
const unknown: BuildDifference = { kind: 'unknown' };

test.each<[string, Symptom, BuildDifference, readonly string[], boolean]>([
  ['a renamed caller', crashIn('check < load < start'), unknown, ['load', 'replay'], true],
  ['a caller that was split off', crashIn('check < start < main'), unknown, ['replay'], true],
  ['another caller', crashIn('check < load < start'), unknown, [], false],
  ['another function beneath a renamed caller', crashIn('parse < load < start'), unknown, ['load', 'replay'], false],
  ['other names at that moment of the same run', crashIn('other'), none, [], true],
  ['other names at a later moment', crashIn('other', { atMs: 200 }), none, [], false],
  ['other names on another node', crashIn('other', { node: 'n2' }), none, [], false],
])('a crash of the twin with %s', (_name, old, difference, unshared, isSame) => {
  const now = crashIn('check < replay < start');
  const found = counterpart({ now, difference }, { tested: [now], twin: [old], unshared: new Set(unshared) });
  expect(found).toBe(isSame ? old : null);
});

test('an old report at the same moment does not stand for a further one', () => {
  const [now, old] = [crashIn('new'), crashIn('old')];
  expect(counterpart({ now, difference: none }, { tested: [old, now], twin: [old], unshared: new Set() })).toBeNull();
});

test('the twin keeps its own step and operations', () => {
  const onset = { step: 9, operations: 0 };
  const [now, old] = [crashIn('put', { operations: [1] }), crashIn('put', { operations: [2], onset })];
  expect(factsOfTwin({ now, old, difference: unknown }).twin).toEqual({
    onset,
    isSameRun: false,
    hasSameOperations: false,
  });
});

test('wrong data without operations is the same only with the very same words', () => {
  const now = crashIn('', { family: 'data', place: null, atMs: null, sentence: 'r3 is 4 on n1, null on n2' });
  const others = [now, { ...now, sentence: 'r3 is 4 on n1, 2 on n2' }];
  const facts = others.map((old) => factsOfTwin({ now, old, difference: unknown }));
  expect(facts.map(({ twin }) => twin?.hasSameOperations)).toEqual([true, false]);
});

test('other bytes leave a run the same if its violation has the same time and words', () => {
  const parted = { atMs: 1, node: 'n1' };
  const difference = { kind: 'packet', ...parted, parted, tested: null, baseline: null, isOnlyTime: false } as const;
  const now = crashIn('', { place: null });
  const others = [now, { ...now, atMs: 100.1 }, { ...now, sentence: 'another node is stuck' }];
  expect(others.map((old) => isSameRun({ now, old, difference }))).toEqual([true, false, false]);
});

test('the builds part at a crash only if nothing has differed before it', () => {
  const tested = { kind: 'exit', atMs: 100, to: null, size: 6 } as const;
  const atExit = { kind: 'exit', atMs: 100, node: 'n1', tested, baseline: null, isOnlyTime: false } as const;
  const parts = (atMs: number, more: Partial<FirstDifference> = {}): boolean =>
    factsOfTwin({ now: crashIn('put'), old: null, difference: { ...atExit, parted: { atMs, node: 'n1' }, ...more } })
      .partsAtCrash;
  expect([parts(99.9), parts(50), parts(99.9, { baseline: tested })]).toEqual([true, false, false]);
});

test('wrong data that only the baseline has may hide other wrong data, but no crash', () => {
  const run: Partial<Observed> = { verdict: 'invalid', symptoms: [], violations: [violationOfKind('garbage')] };
  const outcomes = [violationOfKind('lost'), crashIn('put')].map(
    (violation) =>
      outcomeIn(run as Observed, { violation, isSame: () => false, takesKin: false, isOnlyOld: () => true }).is,
  );
  expect(outcomes).toEqual(['void', 'passes']);
});

test('a stuck cluster counts whatever its errors are, but a mere complaint does not', () => {
  const stuck = (kind: string): Symptom => crashIn('', { kind, family: 'stuck', place: null });
  const sought = { violation: stuck('stuck: busy'), isSame: () => false, takesKin: true, isOnlyOld: () => false };
  const outcomes = [stuck('stuck'), troubleIn({ complaint: 'no response', doubt: null })].map((symptom) => {
    const run: Partial<Observed> = { verdict: 'unknown', symptoms: symptom === null ? [] : [symptom] };
    return outcomeIn(run as Observed, sought).is;
  });
  expect(outcomes).toEqual(['fails', 'void']);
});

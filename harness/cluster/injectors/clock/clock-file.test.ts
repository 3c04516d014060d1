import { readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import fc from 'fast-check';
import { beforeEach, describe, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { ClockFile, changeRate } from './clock-file.ts';

describe('the clock file', () => {
  let directory = '';
  let file: ClockFile;
  const content = (): string => readFileSync(file.path, 'utf8');

  beforeEach(() => {
    directory = testFolder('clock-file-');
    file = new ClockFile(join(directory, 'clock', 'faketime'));
  });

  test('begins with correct clocks', () => {
    expect(content()).toBe('+0.000000 x1\n');
  });

  test('always includes a rate, because the library would otherwise keep the previous one', () => {
    file.turn({ kind: 'offset', offsetMs: -1_250 }, () => 9_000);
    expect(content()).toBe('-1.250000 x1\n');
    file.turn({ kind: 'offset', offsetMs: 0 }, () => 9_000);
    expect(content()).toBe('+0.000000 x1\n');
  });

  test('keeps the clock time continuous when the rate changes, including back to 1', () => {
    file.turn({ kind: 'rate', rate: 1.1 }, () => 10_100);
    expect(content()).toBe('-1.000000 x1.1\n');
    file.turn({ kind: 'rate', rate: 1 }, () => 14_900);
    expect(content()).toBe('+0.500000 x1\n');
  });

  test('creates its next version before it reads the age for a new rate', () => {
    const sizes: number[] = [];
    file.turn({ kind: 'rate', rate: 0.9 }, () => {
      sizes.push(statSync(`${file.path}.new`).size);
      return 900;
    });
    expect([sizes, content()]).toEqual([[1], '+0.100000 x0.9\n']);
  });

  test('is the only file in its directory after every change', () => {
    file.turn({ kind: 'offset', offsetMs: 200 }, () => 0);
    expect(readdirSync(dirname(file.path))).toEqual(['faketime']);
  });
});

test('on a rate change clocks never step back and barely step forward, even if the age is inexact', () => {
  const rate = fc.integer({ min: 900, max: 1100 }).map((perMille) => perMille / 1000);
  const errorMs = fc.integer({ min: -99, max: 99 });
  fc.assert(
    fc.property(rate, rate, fc.integer({ min: 1000, max: 1e7 }), errorMs, (oldRate, newRate, ageMs, wrongByMs) => {
      const old = { offsetMs: 123, rate: oldRate };
      const next = changeRate(old, { rate: newRate, ageMs: ageMs + wrongByMs });
      const ahead = (setting: typeof old): number => setting.offsetMs + ageMs * (setting.rate - 1);
      const stepMs = ahead(next) - ahead(old);
      expect(stepMs).toBeGreaterThanOrEqual(-1e-6);
      expect(stepMs).toBeLessThanOrEqual(200 * Math.abs(newRate - oldRate) + 1e-6);
    }),
  );
});

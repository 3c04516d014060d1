import { describe, expect, test } from 'vitest';
import type { ClockSkew } from '#interfaces';
import type { ClockReading } from './clock-reading.ts';
import { clockState, measuredRate } from './clock-state.ts';

const reading = (atMs: number, aheadMs: number, { boundMs = 2, monotonicMs = 0 } = {}): ClockReading => ({
  atNs: atMs * 1e6,
  wallMs: aheadMs,
  monotonicMs,
  boundMs,
  leaseReads: null,
});
const before = reading(0, 40);
const state = (skew: ClockSkew, ...readings: ClockReading[]) => clockState(skew, before, readings);

describe('a jump', () => {
  const jump: ClockSkew = { kind: 'jump', offsetMs: 400 };

  test('is confirmed when the wall clock has moved by the requested offset', () => {
    expect(state(jump, reading(10, 441))).toBe('skewed');
  });

  test('has ended when the wall clock is back', () => {
    expect(state(jump, reading(10, 39))).toBe('true');
  });

  test('is not confirmed if the clock jumped too little, too far or the wrong way', () => {
    for (const aheadMs of [240, 640, -360]) expect(state(jump, reading(10, aheadMs))).toBe('undecided');
  });

  test('must be close to the requested size even when it is large', () => {
    expect(state({ kind: 'jump', offsetMs: 60_000 }, reading(10, 59_000))).toBe('undecided');
    expect(state({ kind: 'jump', offsetMs: 60_000 }, reading(10, 60_035))).toBe('skewed');
  });

  test('is undecided after a slow response, until a quick one arrives', () => {
    const slow = reading(10, 440, { boundMs: 300 });
    expect(state(jump, slow)).toBe('undecided');
    expect(state(jump, slow, reading(20, 440))).toBe('skewed');
  });

  test('is not confirmed while readings contradict each other', () => {
    expect(state(jump, reading(10, 440), reading(20, 40))).toBe('undecided');
  });

  test('is undecided without readings', () => {
    expect(state(jump)).toBe('undecided');
  });
});

describe('a strobe', () => {
  const strobe: ClockSkew = { kind: 'strobe', offsetsMs: [-300, 5000], everyMs: 50 };

  test('is confirmed once both offsets have been read', () => {
    expect(state(strobe, reading(10, 5040))).toBe('undecided');
    expect(state(strobe, reading(10, 5040), reading(20, 5040))).toBe('undecided');
    expect(state(strobe, reading(10, 5040), reading(20, -260))).toBe('skewed');
  });

  test('has ended when the clock was correct for longer than a strobe allows', () => {
    expect(state(strobe, reading(10, 40), reading(60, 40))).toBe('undecided');
    expect(state(strobe, reading(10, 40), reading(60, 40), reading(161, 40))).toBe('true');
    expect(state(strobe, reading(10, 40), reading(60, -260), reading(161, 40))).toBe('undecided');
  });

  test('has ended even if one response was too slow to be conclusive', () => {
    const slow = reading(300, 60, { boundMs: 200 });
    expect(state(strobe, reading(10, 40), slow)).toBe('undecided');
    expect(state(strobe, reading(10, 40), slow, reading(550, 40))).toBe('true');
  });
});

describe('a rate', () => {
  const rate: ClockSkew = { kind: 'rate', rate: 1.06 };
  /** Readings every 100 ms of a clock that runs at `speed`. */
  const run = (speed: number, lastedMs: number, boundMs = 2): ClockReading[] =>
    Array.from({ length: lastedMs / 100 + 1 }, (_, turn) =>
      reading(turn * 100, 40, { boundMs, monotonicMs: 700 + turn * 100 * (speed - 1) }),
    );

  test('is confirmed by the monotonic clock, regardless of its offset', () => {
    expect(state(rate, ...run(1.06, 1000))).toBe('skewed');
    expect(measuredRate(before, run(1.06, 1000))).toBeCloseTo(1.06, 2);
  });

  test('has ended when the clock runs at normal speed, even if it is ahead', () => {
    expect(state(rate, ...run(1, 1000))).toBe('true');
  });

  test('is not confirmed if the clock runs at a different rate', () => {
    expect(state(rate, ...run(0.94, 1000))).toBe('undecided');
    expect(state(rate, ...run(1.03, 1000))).toBe('undecided');
  });

  test('needs more time when responses are slow', () => {
    expect(state(rate, ...run(1.06, 1000, 15))).toBe('undecided');
    expect(state(rate, ...run(1.06, 4000, 15))).toBe('skewed');
  });

  test('is confirmed for a fast clock even if one response was very slow', () => {
    // The node read its clock 200 ms before the middle of this request, in which time it advances by 212 ms.
    const slow = reading(1300, 40, { boundMs: 201, monotonicMs: 700 + 1300 * 0.06 - 212 });
    expect(state(rate, ...run(1.06, 1000), slow)).toBe('skewed');
  });

  test('is not confirmed immediately', () => {
    expect(state(rate, ...run(1.06, 300, 0))).toBe('undecided');
    expect(measuredRate(before, run(1.06, 300))).toBeNull();
  });
});

import { describe, expect, test } from 'vitest';
import { waitUntil } from '#foundation';
import { DelayLine } from './delay-line.ts';

describe('a delay line', () => {
  test('without a delay runs actions immediately', () => {
    const done: number[] = [];
    new DelayLine(0).push(1, () => done.push(1));
    expect(done).toEqual([1]);
  });

  test('delays each action by the same time, in order, and all of them in parallel', async () => {
    const line = new DelayLine(200);
    const begunMs = performance.now();
    const done: { number: number; afterMs: number }[] = [];
    for (let number = 0; number < 100; number += 1) {
      line.push(1, () => done.push({ number, afterMs: performance.now() - begunMs }));
    }
    expect(line.isEmpty).toBe(false);
    expect(await waitUntil(() => line.isEmpty, { timeoutMs: 15_000 })).toBe(true); // one after the other: 20 s
    expect(done.map(({ number }) => number)).toEqual([...done.keys()]);
    expect(done).toHaveLength(100);
    expect(Math.min(...done.map(({ afterMs }) => afterMs))).toBeGreaterThanOrEqual(199);
  });

  test('accepts new actions while it is running one', async () => {
    const line = new DelayLine(20);
    const done: string[] = [];
    line.push(1, () => {
      done.push('first');
      line.push(1, () => done.push('second'));
    });
    expect(await waitUntil(() => done.length === 2, { timeoutMs: 120_000 })).toBe(true);
    expect(line.isEmpty).toBe(true);
  });

  test('drops all actions when cleared, including those due together with the action that clears it', async () => {
    const line = new DelayLine(20);
    const done: string[] = [];
    line.push(1, () => {
      done.push('clears');
      line.clear();
    });
    line.push(1, () => done.push('cleared'));
    expect(await waitUntil(() => done.length > 0, { timeoutMs: 120_000 })).toBe(true);
    line.push(1, () => done.push('after'));
    expect(await waitUntil(() => done.includes('after'), { timeoutMs: 120_000 })).toBe(true);
    expect(done).toEqual(['clears', 'after']);
  });

  test('is full when it holds too many bytes', () => {
    const line = new DelayLine(10_000);
    line.push(60 * 1024 * 1024, () => {});
    expect(line.isFull).toBe(false);
    line.push(4 * 1024 * 1024, () => {});
    expect(line.isFull).toBe(true);
    line.clear();
    expect(line.isFull).toBe(false);
  });
});

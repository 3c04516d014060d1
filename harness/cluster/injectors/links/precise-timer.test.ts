import { describe, expect, test } from 'vitest';
import { setPreciseTimer } from './precise-timer.ts';

/** Resolves with the time at which the timer fired. */
function firedAt(dueAtMs: number): Promise<number> {
  return new Promise((resolve) => {
    setPreciseTimer(dueAtMs, () => resolve(performance.now()));
  });
}

describe('a precise timer', () => {
  test('never fires early', async () => {
    const nowMs = performance.now();
    const dueTimes = Array.from({ length: 100 }, (_, index) => nowMs + index * 0.37);
    const lateByMs = await Promise.all(dueTimes.map(async (dueAtMs) => (await firedAt(dueAtMs)) - dueAtMs));
    expect(Math.min(...lateByMs)).toBeGreaterThanOrEqual(0);
  });

  test('that is overdue fires in a later turn', async () => {
    const fired: string[] = [];
    setPreciseTimer(0, () => fired.push('overdue'));
    expect(fired).toEqual([]);
    await firedAt(0);
    expect(fired).toEqual(['overdue']);
  });

  test.each([0, 0.5, 5])('that is due in %d ms can be cancelled', async (inMs) => {
    const fired: string[] = [];
    const cancel = setPreciseTimer(performance.now() + inMs, () => fired.push('cancelled'));
    cancel();
    await firedAt(performance.now() + 10);
    expect(fired).toEqual([]);
  });

  test('can be cancelled by a timer that is due at the same time', async () => {
    const fired: string[] = [];
    setPreciseTimer(0, () => cancel());
    const cancel = setPreciseTimer(0, () => fired.push('cancelled'));
    await firedAt(0);
    expect(fired).toEqual([]);
  });

  test('that is set by another timer lets other work run first', async () => {
    const done: string[] = [];
    await new Promise<void>((resolve) => {
      setPreciseTimer(0, () => {
        setImmediate(() => done.push('other work'));
        setPreciseTimer(0, () => {
          done.push('timer');
          resolve();
        });
      });
    });
    expect(done).toEqual(['other work', 'timer']);
  });
});

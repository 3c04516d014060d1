import { expect, test } from 'vitest';
import { HostClockGuard } from './host-clock-guard.ts';

/** A clock that the test sets. Each reading may take some time. */
class HandClock {
  monotonicMs = 5000;
  aheadMs = 1_000_000;
  lookTakesMs: number[] = [];

  nowNs(): number {
    this.monotonicMs += this.lookTakesMs.shift() ?? 0;
    return this.monotonicMs * 1e6;
  }

  wallMs(): number {
    this.monotonicMs += this.lookTakesMs.shift() ?? 0;
    return this.monotonicMs + this.aheadMs;
  }

  async sleep(delayMs: number, signal?: AbortSignal): Promise<void> {
    signal?.throwIfAborted();
    this.monotonicMs += delayMs;
  }
}

test('a steady clock is not reported as moved', () => {
  const clock = new HandClock();
  const guard = new HostClockGuard(clock);
  clock.monotonicMs += 60_000;
  guard.look();
  expect(guard.movedMs).toBe(0);
});

test('a clock that was changed and later restored is reported as moved', () => {
  const clock = new HandClock();
  const guard = new HostClockGuard(clock);
  clock.aheadMs -= 150;
  guard.look();
  clock.aheadMs += 150;
  guard.look();
  expect(guard.movedMs).toBe(150);
});

test.each([[[300, 0, 0]], [[0, 300, 0]], [[0, 0, 300]]])(
  'a stalled controller is not mistaken for a clock change: %j',
  (takesMs) => {
    const clock = new HandClock();
    const guard = new HostClockGuard(clock);
    clock.lookTakesMs = takesMs;
    guard.look();
    expect(guard.movedMs).toBe(0);
  },
);

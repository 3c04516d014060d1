import { expect } from 'vitest';
import { longTest } from './testing/acceptance-test.ts';
import { arm64Machine } from './testing/arm64-machine.ts';

longTest(
  'the tests of the tracer, of the system calls and of holds pass on an emulated arm64 machine',
  async ({ shell }) => {
    const machine = await arm64Machine(shell);
    const tests = [
      'vitest run --project unit simulator/tracer',
      'vitest run --config vitest.long.config.ts simulated/system-calls simulated/stalls-in-code',
    ].map((command) => `BALLOTPROOF_SKIPS=fail ${command}`);
    const { status, stdout } = await machine.run(tests.join(' && '));
    expect([status, stdout]).toEqual([0, expect.stringMatching(/^\d{3} passed, 0 failed/m)]);
  },
);

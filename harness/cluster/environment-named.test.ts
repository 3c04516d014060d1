import { expect, test } from 'vitest';
import { UsageError } from '#foundation';
import type { Capabilities } from '#interfaces';
import { refuseMissingFaults } from './environment-named.ts';

const missing = { clock: 'they need libfaketime: apt-get install libfaketime', 'starve:files': 'it takes root' };
const withoutClocks: Capabilities = {
  available: true,
  remedies: ['Run on Linux.'],
  faults: ['kill', 'starve'],
  missing,
};

test('a missing capability that a run does not need is ignored', () => {
  expect(() => refuseMissingFaults('process', withoutClocks, ['starve:cpu', 'kill'])).not.toThrow();
  expect(() => refuseMissingFaults('process', withoutClocks, [])).not.toThrow();
});

test.each<readonly [Capabilities, readonly string[], string]>([
  [
    withoutClocks,
    ['kill', 'clock:bump'],
    'environment "process" does not support "clock:bump" faults on this machine: they need libfaketime: apt-get install libfaketime.',
  ],
  [
    withoutClocks,
    ['starve:files'],
    'environment "process" does not support "starve:files" faults on this machine: it takes root.',
  ],
  [{ ...withoutClocks, available: false }, [], 'environment "process" cannot be used here: Run on Linux.'],
])('a missing capability causes a one-line error with a remedy', (capabilities, faultKinds, message) => {
  expect(() => refuseMissingFaults('process', capabilities, faultKinds)).toThrow(UsageError);
  expect(() => refuseMissingFaults('process', capabilities, faultKinds)).toThrow(message);
  expect(() => refuseMissingFaults('process', capabilities, faultKinds)).toThrow(/^[^\n]*$/);
});

test('a fault that needs root is offered in the simulator', () => {
  const missing = { power: 'it requires root: use sudo', disk: 'there are no loop devices' };
  const refuse = (fault: string) => (): void => refuseMissingFaults('docker', { ...withoutClocks, missing }, [fault]);
  expect(refuse('power')).toThrow(/use sudo\. With --environment sim, .* without root\.$/);
  expect(refuse('disk')).toThrow(/devices\.$/);
});

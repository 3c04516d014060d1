import { expect, test } from 'vitest';
import { errorLine, OperatingError, UsageError } from '#foundation';
import { errorStatus } from './print-error.ts';

test('an error and its causes are printed on one line', () => {
  const cause = new Error('connect\n  refused');
  expect(errorLine(new OperatingError('NODE_NOT_READY', 'n1 did not answer.', { cause }))).toBe(
    'n1 did not answer. Cause: connect refused',
  );
  expect(errorLine('a string was thrown')).toBe('a string was thrown');
});

test('a circular chain of causes is truncated', () => {
  const error = new Error('round');
  error.cause = error;
  expect(errorLine(error).split('Cause:')).toHaveLength(6);
});

test('usage errors exit with 254, and all other errors count as harness failures', () => {
  expect(errorStatus(new UsageError('no such option'))).toBe(254);
  expect(errorStatus(new OperatingError('RUN_UNREADABLE', 'no run there'))).toBe(254);
  expect(errorStatus(new OperatingError('RUN_FAILED', 'it broke'))).toBe(255);
  expect(errorStatus(new TypeError('undefined is not a function'))).toBe(255);
  expect(errorStatus(null)).toBe(255);
});

test('an error of the container engine exits with 254, also as the cause of another one, or before a failed clean-up', () => {
  const cause = Object.assign(new Error('the engine has refused'), { code: 'ENGINE_FAILED' });
  expect(errorStatus(new OperatingError('RUN_FAILED', 'it broke', { cause }))).toBe(254);
  const both = new SuppressedError(new Error('no clean-up'), cause);
  expect([errorStatus(both), errorLine(both)]).toEqual([254, 'the engine has refused']);
});

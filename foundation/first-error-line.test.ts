import { expect, test } from 'vitest';
import { firstErrorLine, messageAt } from './first-error-line.ts';

test.each([
  ['a panic comes before an earlier error', 'error: no route\npanic: short log\ngoroutine 1', 'panic: short log'],
  [
    'Rust has its message in the next line, and a handler may announce it',
    'PANIC, please report this\npanicked at src/log.rs:4:9:\nno key file\nstack backtrace:',
    'panicked at src/log.rs:4:9: no key file',
  ],
  ['the log may end after the colon', 'fatal:', 'fatal:'],
  ['a stack frame is no error', 'started\n    at assert (log.js:1)', ''],
])('%s', (_what, log, line) => {
  const lines = log.split('\n');
  expect(messageAt(lines, firstErrorLine(lines))).toBe(line);
});

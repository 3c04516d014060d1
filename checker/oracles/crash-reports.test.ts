import { expect, test } from 'vitest';
import { crashReader } from './crash-reports.ts';

function reportIn(text: string): string | undefined {
  return text.split('\n').map(crashReader()).at(-1)?.what;
}

const reports = {
  'a data race': [
    'WARNING: DATA RACE',
    'WARNING: ThreadSanitizer: data race (pid=7)',
    'fatal error: concurrent map writes',
  ],
  'the report of a sanitizer': [
    '\u001b[1m\u001b[31m==7==ERROR: AddressSanitizer: stack-buffer-overflow on address 0x7ffc',
    '==7==WARNING: MemorySanitizer: use-of-uninitialized-value',
    'log.c:12:5: runtime error: signed integer overflow',
  ],
  'damaged memory': ['free(): invalid pointer', '*** stack smashing detected ***: terminated'],
  'a runtime error': [
    'panic: runtime error: index out of range [3] with length 2',
    '2026/01/02 10:00:00 http: panic serving 127.0.0.1:4000: runtime error: invalid memory address',
    '[store] panic: send on closed channel',
    'Exception in thread "sync" java.lang.NullPointerException',
    'ERROR Unexpected exception, exiting abnormally\njava.lang.ArrayIndexOutOfBoundsException: 3',
    "thread 'main' panicked at src/log.rs:4:9:\ncalled `Option::unwrap()` on a `None` value",
    "thread 'main' panicked at 'attempt to subtract with overflow', src/log.rs:4:9",
    'Traceback (most recent call last):\n  File "a.py", line 9, in <module>\n    load()\nIndexError: list index out of range',
    "AttributeError: 'NoneType' object has no attribute 'write'",
    "TypeError: Cannot read properties of undefined (reading 'fd')",
    "terminate called after throwing an instance of 'std::out_of_range'",
  ],
  'a segmentation fault': [
    'Segmentation fault (core dumped)',
    './run.sh: line 3:    41 Segmentation fault      ./server',
    'store-1  | Fatal Python error: Segmentation fault',
    '#  SIGSEGV (0xb) at pc=0x00007f, pid=7, tid=8',
    'store.rb:12: [BUG] Segmentation fault at 0x0000000000000000',
    '*** SIGSEGV (@0x0) received by PID 7 (TID 0x7f) from PID 0; stack trace: ***',
    '*** SIGSEGV received at time=1700000000 on cpu 1 ***',
    'LOG:  server process (PID 7) was terminated by signal 11: Segmentation fault',
    'ballotproof: shard ended during a fault, with status 139',
  ],
  'a bus error': [
    '[signal SIGBUS: bus error code=0x2 addr=0x7f]',
    '==7==ERROR: AddressSanitizer: BUS on unknown address',
  ],
};

test.each(Object.entries(reports).flatMap(([what, texts]) => texts.map((text) => [text, what])))(
  '%j is %s',
  (text, what) => {
    expect(reportIn(text)).toBe(what);
  },
);

test.each([
  'panic: write /data/wal: input/output error',
  'fatal error: cannot sync the log',
  "thread 'main' panicked at src/log.rs:4:9:\ncalled `Result::unwrap()` on an `Err` value: Os { code: 28 }",
  'Exception in thread "main" java.io.IOException: No space left on device',
  'WARN Exception causing close of session\njava.lang.NullPointerException',
  "terminate called after throwing an instance of 'std::system_error'",
  'Traceback (most recent call last):\n  File "socketserver.py", line 9, in process_request_thread\nTypeError: int() argument',
  'BrokenPipeError: [Errno 32] Broken pipe',
  'Fatal Python error: Aborted',
  '==7==ERROR: AddressSanitizer: ABRT on unknown address',
  '==7==ERROR: LeakSanitizer: detected memory leaks',
  'Background saving terminated by signal 9',
  'ballotproof: shard ended during a fault, with status 1',
  '*** SIGABRT (@0x7) received by PID 7 (TID 0x7f) from PID 7; stack trace: ***',
  'store.rb:12: [BUG] Aborted at 0x0000000000000007',
  'installed a handler for SIGSEGV',
  'PUT /note "Segmentation fault"',
  'self-test: no WARNING: DATA RACE so far',
])('%j is no crash', (text) => {
  expect(reportIn(text)).toBeUndefined();
});

test('a nil dereference of Go is one crash', () => {
  const lines = ['panic: runtime error: invalid memory address', '[signal SIGSEGV: segmentation violation code=0x1]'];
  expect(lines.map(crashReader()).map((report) => report?.what)).toEqual(['a runtime error', undefined]);
});

import { expect, test } from 'vitest';
import type { Exit } from '#interfaces';
import { isAskedEnd, isCrashOfMember, isExcusedEnd } from './exit.ts';

test('an unrequested exit is always unexpected', () => {
  expect(isAskedEnd('none', { code: 0 })).toBe(false);
  expect(isAskedEnd('none', { signal: 'SIGKILL' })).toBe(false);
});

test('a system may limit the codes with which a node answers SIGTERM', () => {
  expect(isAskedEnd('stop', { code: 0 }, [0])).toBe(true);
  expect(isAskedEnd('stop', { code: 1 }, [0])).toBe(false);
  for (const signal of ['SIGTERM', 'SIGQUIT']) expect(isAskedEnd('stop', { signal }, [0])).toBe(true);
});

test.each([1, 143, 130, 255])('a server may answer SIGTERM with the code %i', (code) => {
  expect(isAskedEnd('stop', { code })).toBe(true);
});

test('a crash during shutdown is unexpected for any node', () => {
  expect(isAskedEnd('stop', { code: 139 })).toBe(false);
  expect(isAskedEnd('stop', { signal: 'SIGSEGV' })).toBe(false);
  expect(isAskedEnd('kill', { code: 1 })).toBe(false);
});

test.each([{ code: 0 }, { code: 2 }, { code: 134 }, { signal: 'SIGABRT' }])('a fault excuses the exit %j', (exit) => {
  expect([isExcusedEnd(['error:write-eio'], exit), isExcusedEnd([], exit)]).toEqual([true, false]);
});

test.each([{ signal: 'SIGSEGV' }, { signal: 'SIGILL' }, { code: 136 }, { code: 139 }])(
  'no fault excuses %j',
  (exit) => {
    expect(isExcusedEnd(['disk:failing'], exit)).toBe(false);
  },
);

test.each([{ signal: 'SIGBUS' }, { code: 135 }])('only a fault that can fail a mapped file excuses %j', (exit) => {
  expect([isExcusedEnd(['disk:full'], exit), isExcusedEnd(['disk:flipped'], exit)]).toEqual([true, false]);
});

test.each<[Exit, string, boolean]>([
  [{ signal: 'SIGABRT' }, '', true],
  [{ code: 134 }, '', true],
  [{ code: 1 }, 'AssertionError', true],
  [{ code: 2 }, 'main.main()\n\t/src/main.go:8 +0x1d', true],
  [{ code: 101 }, "thread 'main' panicked at src/main.rs:2:5:", true],
  [{ code: 1 }, 'STORE PANIC\n!!!\n\nthe log and the snapshot differ', true],
  [{ code: 1 }, '=== ASSERTION FAILED ===', true],
  [{ code: 1 }, 'panic-on-error=false\nthis member has been removed', false],
  [{ code: 1 }, 'settings: "panic": false\nthe panic handler is ready\nthis member has been removed', false],
  [{ code: 1 }, 'this member has been removed', false],
  [{ code: 0 }, '', false],
  [{ signal: 'SIGKILL' }, 'AssertionError', false],
])('a member that leaves with %j and the log %j has crashed: %s', async (exit, tail, isCrash) => {
  expect(await isCrashOfMember(['remove-member:alive'], exit, async () => tail)).toBe(isCrash);
  expect(await isCrashOfMember(['remove-member:alive', 'disk:full'], exit, async () => tail)).toBe(false);
});

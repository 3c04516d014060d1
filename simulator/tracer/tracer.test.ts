import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { missingForTracer } from './availability.ts';
import { argumentOffsets, placeOf } from './call-arguments.ts';
import { callName, callNumber } from './call-numbers.ts';
import { ERRNO, SYS } from './constants.ts';
import { launch } from './launch.ts';
import { RemoteMemory } from './memory.ts';
import { EVENT, passOn, Registers, resume, waitFor } from './ptrace.ts';
import { installFilter } from './seccomp.ts';
import { REGISTER } from './structures.ts';
import { readVdso } from './vdso.ts';

test('a launched program stops at the chosen calls, and the tracer can answer in place of the kernel', () => {
  const folder = mkdtempSync(join(tmpdir(), 'tracer-'));
  const output = openSync(join(folder, 'output'), 'w');
  onTestFinished(() => {
    closeSync(output);
    rmSync(folder, { recursive: true });
  });
  const command = ['sh', '-c', 'echo one; echo two 2>&- || echo "$WORD"'] as const;
  const env = { PATH: '/usr/bin:/bin', WORD: 'failed' };
  const pid = launch({ command, env, stdio: [0, output, output] }, (injector) =>
    installFilter(injector, { traced: [SYS.write] }),
  );
  resume(pid);
  for (let report = waitFor(pid); report?.kind === 'stopped'; report = waitFor(pid)) {
    const registers = new Registers(pid).load();
    const { bufferAt = 0 } = registers.args;
    if (report.event === EVENT.SECCOMP && new RemoteMemory(pid).readText(bufferAt).startsWith('two')) {
      registers.setWord(REGISTER.orig_rax, -1);
      registers.setWord(REGISTER.rax, -ERRNO.EIO);
      registers.store();
    }
    passOn(report);
  }
  expect(readFileSync(join(folder, 'output'), 'utf8')).toBe('one\nfailed\n');
});

test('the names of system calls have the numbers of the kernel', () => {
  const known = { read: 0, execve: 59, ptrace: 101, tkill: 200, seccomp: 317, pidfd_open: 434, pidfd_getfd: 438 };
  for (const [name, call] of Object.entries(known)) expect([callName(call), callNumber(name)]).toEqual([name, call]);
});

test('the names of arguments follow the current call, and an int ignores the upper half of its register', () => {
  const registers = new Registers(0);
  const { args } = registers;
  for (const [index, offset] of argumentOffsets.entries()) registers.setWord(offset, 2 ** 32 + index);
  registers.setWord(REGISTER.orig_rax, callNumber('openat'));
  expect([args.folder, args.nameAt, args.flags]).toEqual([0, 2 ** 32 + 1, 2]);
  registers.setWord(REGISTER.orig_rax, callNumber('open'));
  expect([args.folder, args.nameAt, args.flags]).toEqual([undefined, 2 ** 32, 1]);
  expect(() => placeOf(registers.call, 'folder')).toThrow('the system call open has no argument "folder"');
});

test('the vDSO has the clock functions, and nothing after its ELF file', () => {
  const { image, functions, freeFrom } = readVdso(process.pid);
  expect(functions.get('__vdso_clock_gettime')).toBeLessThan(freeFrom);
  expect(image.subarray(freeFrom).every((byte) => byte === 0)).toBe(true);
});

test('another processor or a missing package is refused in one line', () => {
  expect(missingForTracer({ platform: 'linux', arch: 'arm64', ffiFolder: null })).toBe(
    'it needs Linux on x86-64, and this is linux on arm64',
  );
  expect(missingForTracer({ platform: 'linux', arch: 'x64', ffiFolder: null })).toContain('npm install');
  expect(missingForTracer()).toBeNull();
});

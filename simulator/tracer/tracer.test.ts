import { closeSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { architecture, REGISTER } from './architecture/index.ts';
import { missingForTracer, missingPageSize } from './availability.ts';
import { placeOf } from './call-arguments.ts';
import { callName, callNumber, callNumbers } from './call-numbers.ts';
import { ERRNO, SYS } from './constants.ts';
import { launch } from './launch.ts';
import { RemoteMemory } from './memory.ts';
import { EVENT, passOn, Registers, resume, waitFor } from './ptrace.ts';
import { installFilter } from './seccomp.ts';
import { readVdso } from './vdso.ts';

test('a launched program stops at the chosen calls, and the tracer can answer in place of the kernel', () => {
  const folder = testFolder('tracer-');
  const output = openSync(join(folder, 'output'), 'w');
  onTestFinished(() => {
    closeSync(output);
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
    if (report.event === EVENT.SECCOMP && new RemoteMemory(pid).readText(bufferAt).startsWith('two'))
      registers.answer(-ERRNO.EIO);
    passOn(report);
  }
  expect(readFileSync(join(folder, 'output'), 'utf8')).toBe('one\nfailed\n');
});

test('a list of calls leaves out those that only another architecture has, but no misspelt one', () => {
  expect(callNumbers('openat open').map(callName)).toEqual(process.arch === 'x64' ? ['openat', 'open'] : ['openat']);
  expect(() => callNumbers('opent')).toThrow('there is no system call "opent"');
});

test('the names of arguments follow the current call, and an int ignores the upper half of its register', () => {
  const registers = new Registers(0);
  const { args } = registers;
  for (const [index, offset] of REGISTER.arguments.entries()) registers.setWord(offset, 2 ** 32 + index);
  registers.setWord(REGISTER.call, callNumber('openat'));
  expect([args.folder, args.nameAt, args.flags]).toEqual([0, 2 ** 32 + 1, 2]);
  registers.setWord(REGISTER.call, callNumber('truncate'));
  expect([args.folder, args.nameAt, args.size]).toEqual([undefined, 2 ** 32, 2 ** 32 + 1]);
  expect(() => placeOf(registers.call, 'folder')).toThrow('the system call truncate has no argument "folder"');
});

test('the vDSO has the clock functions, and nothing after its ELF file', () => {
  const { image, functions, freeFrom } = readVdso(process.pid);
  expect(functions.get(Object.keys(architecture.clock.entries)[0] ?? '')).toBeLessThan(freeFrom);
  expect(image.subarray(freeFrom).every((byte) => byte === 0)).toBe(true);
});

test('another processor or a missing package is refused in one line', () => {
  expect(missingForTracer({ platform: 'linux', arch: 'riscv64', ffiFolder: null })).toBe(
    'it needs Linux on x86-64 or arm64, and this is linux on riscv64',
  );
  expect(missingForTracer({ platform: 'linux', arch: 'x64', ffiFolder: null })).toContain('npm install');
  expect(missingForTracer()).toBeNull();
});

test('a kernel with larger pages is refused', () => {
  expect(missingPageSize('Size: 16 kB\nKernelPageSize:       16 kB\n')).toContain('this one has 16 KiB');
  expect(missingPageSize('Size: 16 kB\nKernelPageSize:        4 kB\n')).toBeNull();
});

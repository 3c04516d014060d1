import { describe, expect, test } from 'vitest';
import { assembled, assembledListing } from '#simulator/testing';
import { NativeBuffer } from '../native.ts';
import { machineCode } from '../vdso.ts';
import { trapped as trappedOnArm64 } from './arm64/processor.ts';
import { architectures } from './index.ts';
import type { RegisterWords } from './types.ts';
import { listings as ownCpuid } from './x64/own-cpuid.ts';
import { trapped as trappedOnX64 } from './x64/processor.ts';

const { x64, arm64 } = architectures;

describe('x86-64', { tags: ['gcc-x64'] }, () => {
  test.each(Object.entries({ ...x64.listings, ...ownCpuid }))(
    'the listing %s has the bytes of its instructions',
    (_, listing) => {
      expect(machineCode(listing).length).toBeGreaterThan(0);
      expect(machineCode(listing).toString('hex')).toBe(assembledListing('x64', listing));
    },
  );

  test('the single instructions have their bytes', () => {
    expect(Object.values(trappedOnX64).join('')).toBe(assembled('x64', Object.keys(trappedOnX64).join('\n')));
    expect(x64.instructions.systemCall + x64.instructions.breakpoint).toBe(assembled('x64', 'syscall; int3'));
    expect(x64.jump(0x10, 0x400).toString('hex')).toBe(assembled('x64', 'jmp . + 0x3f0'));
    expect(x64.jump(0x400, 0x10).toString('hex')).toBe(assembled('x64', 'jmp . - 0x3f0'));
  });

  test('a wrong offset in a listing is noticed', () => {
    expect(() => assembledListing('x64', '  00  31c0  ; xor eax,eax\n  03  c3  ; ret')).toThrow(
      '"ret" does not begin at 0x3',
    );
  });
});

describe('arm64', { tags: ['gcc-arm64'] }, () => {
  const code = (source: string): Buffer => Buffer.from(assembled('arm64', source), 'hex');

  /** x1 is 0x10000, x2 is 3, x3 is -2, and the stack is at 0x80000. */
  function someRegisters(): RegisterWords {
    const registers = new NativeBuffer(arm64.registers.sizeof);
    for (const [index, value] of [0, 0x1_0000, 3, -2].entries()) registers.setWord(8 * index, value);
    registers.setWord(arm64.registers.stack, 0x8_0000);
    return registers;
  }

  test.each(Object.entries(arm64.listings))('the listing %s has the bytes of its instructions', (_, listing) => {
    expect(machineCode(listing).length).toBeGreaterThan(0);
    expect(machineCode(listing).toString('hex')).toBe(assembledListing('arm64', listing));
  });

  test('the single instructions have their bytes', () => {
    for (const [register, word] of Object.entries(trappedOnArm64))
      expect(code(`mrs x0,${register}`).readUInt32LE()).toBe(word);
    expect(arm64.instructions.systemCall + arm64.instructions.breakpoint).toBe(assembled('arm64', 'svc 0; brk 0'));
    expect(arm64.jump(0x10, 0x400)).toEqual(code('bti c; b . + 0x3ec'));
    expect(arm64.jump(0x400, 0x10)).toEqual(code('bti c; b . - 0x3f4'));
  });

  test.each([
    ['str x0,[x1,32760]', 0x1_7ff8],
    ['str q0,[x1,65520]', 0x1_fff0],
    ['strb w0,[x1,4095]', 0x1_0fff],
    ['stur x0,[x1,-256]', 0xff00],
    ['stlur x0,[x1,-8]', 0xfff8],
    ['str x0,[x1],-16', 0x1_0000],
    ['str x0,[x1,x2,lsl 3]', 0x1_0018],
    ['strh w0,[x1,w3,sxtw 1]', 0xfffc],
    ['stp x29,x30,[sp,-48]!', 0x7_ffd0],
    ['stp q0,q1,[x1,1008]', 0x1_03f0],
    ['stp w0,w2,[x1,-8]', 0xfff8],
    ['stp x0,x2,[x1],64', 0x1_0000],
    ['stlr x0,[x1]', 0x1_0000],
    ['casal x0,x2,[x1]', 0x1_0000],
    ['casp x4,x5,x6,x7,[x1]', 0x1_0000],
    ['swpal x0,x2,[x1]', 0x1_0000],
    ['st1 {v0.16b-v3.16b},[x1],64', 0x1_0000],
    ['dc zva,x1', 0x1_0000],
  ])('%s writes at %i', (instruction, address) => {
    expect(arm64.memoryUse(code(instruction), someRegisters())).toMatchObject({
      places: { 0: address },
      counts: false,
    });
  });

  test('only an addition without a result counts, and arithmetic uses no memory', () => {
    const uses = ['stadd x2,[x1]', 'ldadd x2,x0,[x1]', 'stadd w2,[x1]', 'add x0,x1,x2'].map((one) =>
      arm64.memoryUse(code(one), someRegisters()),
    );
    expect(uses.map((use) => [use?.counts, use?.operands.length])).toEqual([
      [true, 1],
      [false, 1],
      [false, 1],
      [false, 0],
    ]);
  });

  test.each(['svc 0', 'ldaxr x0,[x1]', 'stlxr w4,x0,[x1]', 'stxp w4,x0,x2,[x1]', 'st1b {z0.b},p0,[x1]'])(
    '%s is not stepped over',
    (instruction) => {
      expect(arm64.memoryUse(code(instruction), someRegisters())).toBeNull();
    },
  );

  test.each([
    ['paciasp; stp x29,x30,[sp,-96]!', 4, 96, 1],
    ['sub sp,sp,0x120', 0, 0x120, 0],
  ])('a breakpoint can stay in a function that begins with %s', (beginning, offset, bytes, writeCount) => {
    const [start, registers, writes] = [code(`${beginning}; nop; nop; nop`), someRegisters(), [] as number[]];
    expect(arm64.hook.offsetIn(start)).toBe(offset);
    arm64.hook.pass(start.subarray(offset), registers, {
      write: (at) => void writes.push(at),
      readWord: () => 0,
    });
    expect([registers.word(arm64.registers.stack), writes]).toEqual([
      0x8_0000 - bytes,
      Array(writeCount).fill(0x8_0000 - bytes),
    ]);
  });

  test('code of Go that only moves values is told from other code', () => {
    const isMove = (source: string): boolean => arm64.disassembly.goMoves.test(assembled('arm64', source));
    expect(isMove('str x0,[sp,40]; ldr w3,[sp,8]; ldr d0,[sp,16]; stp x1,x2,[sp,24]; mov x1,x2; nop')).toBe(true);
    expect(['str x0,[x1,40]', 'add x0,x1,1', 'mov x0,5'].map(isMove)).toEqual([false, false, false]);
  });
});

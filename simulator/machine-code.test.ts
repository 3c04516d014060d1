import { expect, test } from 'vitest';
import { INSTRUCTION, jumpInstruction, machineCode } from '#simulator/tracer/vdso';
import { listing as clock } from './clock/clock-code.ts';
import { listings as processor } from './machine/processor.ts';
import { listings as random } from './machine/random-device.ts';
import { listings as sdk } from './machine/sdk-library.ts';
import { assembled, assembledListing } from './testing/assembler.ts';

test.each(Object.entries({ clock, ...processor, ...random, ...sdk }))(
  'the listing %s has the bytes of its instructions',
  (_, listing) => {
    expect(machineCode(listing).length).toBeGreaterThan(0);
    expect(machineCode(listing).toString('hex')).toBe(assembledListing(listing));
  },
);

test('the single instructions have their bytes', () => {
  expect(Object.values(INSTRUCTION).join('')).toBe(assembled(Object.keys(INSTRUCTION).join('\n')));
  expect(jumpInstruction(0x10, 0x400).toString('hex')).toBe(assembled('jmp . + 0x3f0'));
  expect(jumpInstruction(0x400, 0x10).toString('hex')).toBe(assembled('jmp . - 0x3f0'));
});

test('a wrong offset in a listing is noticed', () => {
  expect(() => assembledListing('  00  31c0  ; xor eax,eax\n  03  c3  ; ret')).toThrow('"ret" does not begin at 0x3');
});

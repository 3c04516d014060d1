import { expect, test } from 'vitest';
import type { Sections } from './elf-sections.ts';
import { goTable } from './go-table.ts';

const address = 0x4000;

function words(...values: readonly number[]): Buffer {
  return Buffer.from(BigUint64Array.from(values, BigInt).buffer);
}

const beginning = Buffer.from('f1ffffff00000108', 'hex');
const table = (textStart: number): Buffer => Buffer.concat([beginning, words(0, 0, textStart, 72, 72, 72, 72, 72)]);
const module = (text: number): Buffer => Buffer.concat([Buffer.alloc(176), words(text)]);
const withC = { '.eh_frame': words() };

function sectionsOf(contents: Readonly<Record<string, Buffer>>): Sections {
  const section = { address, at: 0, size: 0, isCode: false, isCompressed: false };
  return new Map(
    Object.entries({ '.text': words(), ...contents }).map(([name, bytes]) => [
      name,
      { ...section, bytes: () => bytes },
    ]),
  );
}

test.each([
  ['by the table', { ...withC, '.gopclntab': table(0x5000) }, 0x5000],
  ['by the module, as since Go 1.26', { ...withC, '.gopclntab': table(0), '.go.module': module(0x5000) }, 0x5000],
  ['by the section, without code in C', { '.gopclntab': table(0), '.go.module': module(0) }, address],
  ['by nothing', { ...withC, '.gopclntab': table(0) }, 0],
  [
    'by a table behind data that begins like one',
    { ...withC, '.data.rel.ro': Buffer.concat([beginning, words(7, 7, 7, 7, 7, 7, 7, 7), table(0x5000)]) },
    0x5000,
  ],
  [
    'by a relocation',
    { ...withC, '.data.rel.ro': Buffer.concat([words(0), table(0)]), '.rela.dyn': words(address + 32, 8, 0x5000) },
    0x5000,
  ],
])('the start of the Go code of a stripped program is told %s', (_, contents, start) => {
  expect(goTable(sectionsOf(contents))?.codeStart).toBe(start);
});

test('the table of an older Go is not read', () => {
  expect(goTable(sectionsOf({ '.gopclntab': table(0x5000).fill(0xfa, 0, 1) }))).toBeNull();
});

import { expect, test } from 'vitest';
import { goCodeStart, type Sections } from './program-functions.ts';

function withWord(at: number, value: number): Buffer {
  const bytes = Buffer.alloc(256);
  bytes.writeBigUInt64LE(BigInt(value), at);
  return bytes;
}

test.each([
  { told: 'by the table', inTable: 0x5000, inModule: null, hasC: true, start: 0x5000 },
  { told: 'by the module, as since Go 1.26', inTable: 0, inModule: 0x5000, hasC: true, start: 0x5000 },
  { told: 'by the section, without code in C', inTable: 0, inModule: 0, hasC: false, start: 0x4000 },
  { told: 'by nothing', inTable: 0, inModule: null, hasC: true, start: 0 },
])('the start of the Go code of a stripped program is told $told', ({ inTable, inModule, hasC, start }) => {
  const names = ['.text', ...(hasC ? ['.eh_frame'] : []), ...(inModule === null ? [] : ['.go.module'])];
  const section = { address: 0x4000, at: 0, size: 256, isCode: false, bytes: () => withWord(176, inModule ?? 0) };
  const sections: Sections = new Map(names.map((name) => [name, section]));
  expect(goCodeStart(sections, withWord(24, inTable))).toBe(start);
});

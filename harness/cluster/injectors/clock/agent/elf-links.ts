import { closeSync, openSync, readSync } from 'node:fs';

/** How an ELF file is linked to some functions. Addresses count from its first mapping. */
export type ElfLinks = Readonly<{
  /** The default version of each function that it defines. */
  exports: ReadonlyMap<string, number>;
  /** The slots through which it calls each function of another file. */
  imports: readonly Readonly<{ name: string; slot: number }>[];
  /** A few slots that the dynamic linker fills when it loads the file. */
  someSlots: readonly number[];
}>;

const sectionTypes = { relocations: 4, symbols: 11, versions: 0x6fffffff };
const slotTypes = { data: 6, call: 7 };
const PT_LOAD = 1;
const entryBytes = 24;

/** Null: it is no dynamically linked 64-bit ELF file. @throws if the file cannot be read */
export function elfLinks(path: string, names: readonly string[]): ElfLinks | null {
  const file = openSync(path, 'r');
  try {
    return linksOf(names, (start, size) => {
      const bytes = Buffer.alloc(size);
      readSync(file, bytes, 0, size, start);
      return bytes;
    });
  } finally {
    closeSync(file);
  }
}

function linksOf(names: readonly string[], read: (start: number, size: number) => Buffer): ElfLinks | null {
  const header = read(0, 64);
  if (header.toString('latin1', 0, 5) !== '\x7fELF\x02') return null;
  const sections = rows(read(word(header, 40), 64 * header.readUInt16LE(60)), 64);
  const content = (section: Buffer | undefined): Buffer =>
    section === undefined ? Buffer.alloc(0) : read(word(section, 24), word(section, 32));
  const ofType = (type: number): Buffer[] => sections.filter((section) => section.readUInt32LE(4) === type);
  const [table] = ofType(sectionTypes.symbols);
  const segments = rows(read(word(header, 32), 56 * header.readUInt16LE(56)), 56);
  const first = segments.find((segment) => segment.readUInt32LE(0) === PT_LOAD);
  if (table === undefined || first === undefined) return null;
  const base = word(first, 16) - word(first, 8);
  const symbols = content(table);
  const strings = content(sections[table.readUInt32LE(40)]);
  const versions = content(ofType(sectionTypes.versions)[0]);
  const nameAt = new Map(names.flatMap((name) => positions(strings, `${name}\0`).map((at) => [at, name] as const)));
  const exports = new Map<string, number>();
  const imported = new Map<number, string>();
  for (let index = 0; index < symbols.length / entryBytes; index += 1) {
    const at = index * entryBytes;
    const name = nameAt.get(symbols.readUInt32LE(at));
    if (name === undefined) continue;
    const isOldVersion = (versions[2 * index + 1] ?? 0) >= 0x80;
    if (symbols.readUInt16LE(at + 6) === 0) imported.set(index, name);
    else if (!isOldVersion) exports.set(name, word(symbols, at + 8) - base);
  }
  const imports: { name: string; slot: number }[] = [];
  const someSlots: number[] = [];
  for (const relocations of nameAt.size === 0 ? [] : ofType(sectionTypes.relocations).map(content)) {
    for (let at = 0; at < relocations.length; at += entryBytes) {
      const type = relocations.readUInt32LE(at + 8);
      if (type !== slotTypes.data && type !== slotTypes.call) continue;
      const name = imported.get(relocations.readUInt32LE(at + 12));
      const slot = word(relocations, at) - base;
      if (name !== undefined) imports.push({ name, slot });
      if (type === slotTypes.data && someSlots.length < 8) someSlots.push(slot);
    }
  }
  return { exports, imports, someSlots };
}

function positions(bytes: Buffer, text: string): readonly number[] {
  const found: number[] = [];
  for (let at = bytes.indexOf(text); at !== -1; at = bytes.indexOf(text, at + 1)) found.push(at);
  return found;
}

function rows(table: Buffer, rowBytes: number): Buffer[] {
  return Array.from({ length: table.length / rowBytes }, (_, row) =>
    table.subarray(row * rowBytes, (row + 1) * rowBytes),
  );
}

function word(bytes: Buffer, at: number): number {
  return Number(bytes.readBigUInt64LE(at));
}

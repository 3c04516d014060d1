import { closeSync, openSync, readSync } from 'node:fs';
import { architecture } from '#simulator/tracer/architecture';
import { SHF_COMPRESSED, SHF_EXECINSTR } from '#simulator/tracer/constants';
import { Elf64_Ehdr, Elf64_Rela, Elf64_Shdr } from '#simulator/tracer/structures';

/** `at`: its offset in the file. `bytes` are as in the file, also if they are compressed. */
export type Section = Readonly<{
  address: number;
  at: number;
  size: number;
  isCode: boolean;
  isCompressed: boolean;
  bytes: () => Buffer;
}>;
export type Sections = ReadonlyMap<string, Section>;

/** Null: the tables are damaged. The kernel runs a program whatever they say. */
export function withSections<Result>(path: string, use: (sections: Sections, entry: number) => Result): Result | null {
  const file = openSync(path, 'r');
  const read = (at: number, size: number): Buffer => {
    const bytes = Buffer.alloc(size);
    return bytes.subarray(0, readSync(file, bytes, 0, size, at));
  };
  try {
    const header = read(0, Elf64_Ehdr.sizeof);
    return use(sectionsOf(header, read), Elf64_Ehdr.e_entry.get(header));
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  } finally {
    closeSync(file);
  }
}

function sectionsOf(header: Buffer, read: (at: number, size: number) => Buffer): Sections {
  const table = read(Elf64_Ehdr.e_shoff.get(header), Elf64_Shdr.sizeof * Elf64_Ehdr.e_shnum.get(header));
  const sections = rows(table, Elf64_Shdr.sizeof).map((row) => ({
    nameAt: Elf64_Shdr.sh_name.get(row),
    isCode: (Elf64_Shdr.sh_flags.get(row) & SHF_EXECINSTR) !== 0,
    isCompressed: (Elf64_Shdr.sh_flags.get(row) & SHF_COMPRESSED) !== 0,
    address: Elf64_Shdr.sh_addr.get(row),
    at: Elf64_Shdr.sh_offset.get(row),
    size: Elf64_Shdr.sh_size.get(row),
    bytes: () => read(Elf64_Shdr.sh_offset.get(row), Elf64_Shdr.sh_size.get(row)),
  }));
  const names = sections[Elf64_Ehdr.e_shstrndx.get(header)]?.bytes();
  return new Map(names === undefined ? [] : sections.map((section) => [textAt(names, section.nameAt), section]));
}

/** The pointers that the loader writes, by their address, before it adds the base of the program. Some linkers leave 0 in the file. */
export function relocatedPointers(sections: Sections): ReadonlyMap<number, number> {
  const table = (sections.get('.rela.dyn') ?? sections.get('.rela'))?.bytes() ?? Buffer.alloc(0);
  return new Map(
    rows(table, Elf64_Rela.sizeof)
      .filter((row) => Elf64_Rela.r_info.get(row) === architecture.elf.relativeRelocation)
      .map((row) => [Elf64_Rela.r_offset.get(row), Elf64_Rela.r_addend.get(row)]),
  );
}

export function rows(table: Buffer, size: number): readonly Buffer[] {
  return Array.from({ length: Math.floor(table.length / size) }, (_, at) => table.subarray(at * size, (at + 1) * size));
}

export function textAt(bytes: Buffer, at: number): string {
  return bytes.toString('utf8', at, bytes.indexOf(0, at));
}

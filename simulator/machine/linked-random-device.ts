/** `std::random_device` in a program that has its own copy of libstdc++, as with `-static-libstdc++`. */
import { Elf64_Sym } from '#simulator/tracer/structures';
import { type Sections, withSections } from '../code/elf-sections.ts';

/** `std::random_device::_M_getval()`, which gives all its numbers. */
export const getValueSymbol = '_ZNSt13random_device9_M_getvalEv';

/** Only a copy that can use the instructions of the processor has one of these messages. The second is that of GCC 8 and older. */
const messages = ['random_device: rdrand failed', 'random_device::__x86_rdrand'];

/** The address of that function, counted from the entry point. `stripped`: no symbol tells it. Null: the program has no such copy. */
export function linkedRandomDevice(path: string): number | 'stripped' | null {
  return withSections(path, (sections, entry) => {
    const has = (section: string, texts: readonly string[]): boolean => {
      const bytes = sections.get(section)?.bytes();
      return texts.some((text) => bytes?.includes(text));
    };
    // The first two tests are cheap, and rule out most programs.
    if (!sections.has('.gcc_except_table') || has('.dynstr', ['libstdc++.so']) || !has('.rodata', messages))
      return null;
    const address = addressIn(sections, '.symtab', '.strtab') ?? addressIn(sections, '.dynsym', '.dynstr');
    return address === null ? 'stripped' : address - entry;
  });
}

/** It decodes no other name, because a large program has very many. */
function addressIn(sections: Sections, tableName: string, namesName: string): number | null {
  const nameAt = sections.get(namesName)?.bytes().indexOf(`${getValueSymbol}\0`) ?? -1;
  const table = nameAt < 0 ? undefined : sections.get(tableName)?.bytes();
  for (let at = 0; table !== undefined && at < table.length; at += Elf64_Sym.sizeof)
    if (Elf64_Sym.st_name.get(table, at) === nameAt) return Elf64_Sym.st_value.get(table, at) || null;
  return null;
}

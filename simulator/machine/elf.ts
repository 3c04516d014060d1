/** The parts of ELF that several files need. */
import { architecture } from '#simulator/tracer/architecture';
import { AT_NULL, ELFCLASS64, ELFDATA2LSB, EV_CURRENT } from '#simulator/tracer/constants';
import { Elf64_auxv_t, Elf64_Ehdr, Elf64_Phdr } from '#simulator/tracer/structures';

/** The header of a file for this architecture whose program headers follow it. */
export function elfHeader(own: Readonly<{ e_type: number; e_phnum: number; e_shentsize?: number }>): Buffer {
  return Elf64_Ehdr.encode({
    e_ident: Buffer.from([...Buffer.from('\x7fELF'), ELFCLASS64, ELFDATA2LSB, EV_CURRENT]),
    e_machine: architecture.elf.machine,
    e_version: EV_CURRENT,
    e_phoff: Elf64_Ehdr.sizeof,
    e_ehsize: Elf64_Ehdr.sizeof,
    e_phentsize: Elf64_Phdr.sizeof,
    ...own,
  });
}

/** The values of an auxiliary vector by their `AT_…`, in their order. */
export function auxiliaryVector(bytes: Buffer): ReadonlyMap<number, number> {
  const values = new Map<number, number>();
  for (let at = 0; at < bytes.length && Elf64_auxv_t.a_type.get(bytes, at) !== AT_NULL; at += Elf64_auxv_t.sizeof)
    values.set(Elf64_auxv_t.a_type.get(bytes, at), Elf64_auxv_t.a_un.get(bytes, at));
  return values;
}

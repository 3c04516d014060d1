import { readFileSync } from 'node:fs';
import { orElse, perRun } from '#foundation';
import { Elf64_Sym } from '#simulator/tracer/structures';
import { rows, textAt, withSections } from '../code/elf-sections.ts';
import type { Thread } from '../processes/thread.ts';

/** The file `libjvm.so` in one process. */
export type JvmLibrary = Readonly<{
  /** Equal for equal files. */
  file: string;
  /** Where it is loaded. */
  base: number;
  /** Of an exported function or variable; 0: it has none. */
  addressOf(name: string): number;
}>;

const exportsByFile = perRun(() => new Map<string, ReadonlyMap<string, number>>());

/** Null: the process has not loaded it. */
export function jvmLibrary({ tid, host }: Thread): JvmLibrary | null {
  const maps = readFileSync(`/proc/${tid}/maps`, 'utf8');
  const [, start, path] = /^(\w+)-\w+ \S+ 0+ \S+ \d+ +(\/.*\/libjvm\.so)$/m.exec(maps) ?? [];
  if (start === undefined || path === undefined) return null;
  const file = `${host.root.origin}:${path}`;
  const exported = exportsByFile().get(file) ?? orElse(() => exportsOf(host.root.outside(path, true)), null);
  if (exported === null) return null;
  exportsByFile().set(file, exported);
  const base = Number.parseInt(start, 16);
  return { file, base, addressOf: (name) => (exported.get(name) ? base + (exported.get(name) ?? 0) : 0) };
}

function exportsOf(path: string): ReadonlyMap<string, number> | null {
  return withSections(path, (sections) => {
    const [table, names] = ['.dynsym', '.dynstr'].map((name) => sections.get(name)?.bytes() ?? Buffer.alloc(0));
    return new Map(
      rows(table as Buffer, Elf64_Sym.sizeof).map((row) => [
        textAt(names as Buffer, Elf64_Sym.st_name.get(row)),
        Elf64_Sym.st_value.get(row),
      ]),
    );
  });
}

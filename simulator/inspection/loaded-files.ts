import { readFileSync, readlinkSync, rmSync } from 'node:fs';
import { basename, dirname, posix } from 'node:path';
import { copyMaskedFile, makeFolder, orElse, type Secrets } from '#foundation';
import { AT_PHDR, AT_PHNUM, DT_DEBUG, DT_NULL, PT_DYNAMIC, PT_PHDR } from '#simulator/tracer/constants';
import { Elf64_Dyn, Elf64_Phdr, link_map, r_debug } from '#simulator/tracer/structures';
import { isGoProgram } from '../code/program-functions.ts';
import { auxiliaryVector } from '../machine/elf.ts';
import type { Thread } from '../processes/thread.ts';

const librariesMax = 2000;

/**
 * Copies the program of a process into `root`, and its libraries under the names that a debugger looks for. They may exist only in an image
 * or in the node's memory, and the user will soon build another program.
 */
export function copyLoadedFiles(
  thread: Thread,
  root: string,
  secrets: Secrets,
): Readonly<{ program: string; isGo: boolean }> {
  const exe = `/proc/${thread.tid}/exe`;
  const program = `/${basename(readlinkSync(exe).replace(/ \(deleted\)$/, ''))}`;
  const copy = (from: string, name: string): void => {
    // A name such as /opt/bin/../lib/a.so needs all of its folders.
    const folders = dirname(name)
      .split('/')
      .map((_, place, all) => posix.join('/', ...all.slice(0, place + 1)));
    for (const folder of folders) makeFolder(root + folder);
    const to = root + posix.normalize(name);
    rmSync(to, { force: true });
    copyMaskedFile(from, to, secrets);
  };
  copy(exe, program);
  for (const name of libraryNames(thread).filter((path) => path.startsWith('/')))
    orElse(() => copy(thread.host.root.outside(name, true), name), undefined);
  return { program, isGo: orElse(() => isGoProgram(exe), false) };
}

/** From the list that the loader keeps for debuggers. */
function libraryNames({ tid, memory }: Thread): readonly string[] {
  const vector = auxiliaryVector(readFileSync(`/proc/${tid}/auxv`));
  const headersAt = vector.get(AT_PHDR) ?? 0;
  const headers = Array.from(
    { length: vector.get(AT_PHNUM) ?? 0 },
    (_, place) => headersAt + Elf64_Phdr.sizeof * place,
  );
  const [own, dynamic] = [PT_PHDR, PT_DYNAMIC].map((type) =>
    headers.find((at) => memory.get(Elf64_Phdr.p_type, at) === type),
  );
  if (own === undefined || dynamic === undefined) return [];
  let entry = headersAt - memory.get(Elf64_Phdr.p_vaddr, own) + memory.get(Elf64_Phdr.p_vaddr, dynamic);
  while (![DT_NULL, DT_DEBUG].includes(memory.get(Elf64_Dyn.d_tag, entry))) entry += Elf64_Dyn.sizeof;
  const names: string[] = [];
  for (
    let link = memory.get(r_debug.r_map, memory.get(Elf64_Dyn.d_un, entry));
    link !== 0 && names.length < librariesMax;
    link = memory.get(link_map.l_next, link)
  )
    names.push(memory.readText(memory.get(link_map.l_name, link)));
  return names;
}

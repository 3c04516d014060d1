import { copyFileSync, mkdirSync, readFileSync, readlinkSync } from 'node:fs';
import { basename, dirname, posix } from 'node:path';
import { orElse } from '#foundation';
import type { Thread } from '../processes/thread.ts';
import { programFunctions } from '../stalls/program-functions.ts';

const AT = { PHDR: 3n, PHNUM: 5n } as const;
const PT = { DYNAMIC: 2, PHDR: 6 } as const;
const DT_DEBUG = 21;
const librariesMax = 2000;

/**
 * Copies the program of a process into `root`, and its libraries under the names that a debugger looks for. They may exist only in an image
 * or in the node's memory, and the user will soon build another program.
 */
export function copyLoadedFiles(thread: Thread, root: string): Readonly<{ program: string; isGo: boolean }> {
  const exe = `/proc/${thread.tid}/exe`;
  const program = `/${basename(readlinkSync(exe).replace(/ \(deleted\)$/, ''))}`;
  const copy = (from: string, name: string): void => {
    // A name such as /opt/bin/../lib/a.so needs all of its folders.
    const folders = dirname(name)
      .split('/')
      .map((_, place, all) => posix.join('/', ...all.slice(0, place + 1)));
    for (const folder of folders) mkdirSync(root + folder, { recursive: true });
    copyFileSync(from, root + posix.normalize(name));
  };
  copy(exe, program);
  for (const name of libraryNames(thread).filter((path) => path.startsWith('/')))
    orElse(() => copy(thread.host.root.outside(name, true), name), undefined);
  return { program, isGo: orElse(() => programFunctions(exe).isGo, false) };
}

/** From the list that the loader keeps for debuggers. */
function libraryNames({ tid, memory }: Thread): readonly string[] {
  const vector = readFileSync(`/proc/${tid}/auxv`);
  const given = (wanted: bigint): number => {
    for (let at = 0; at < vector.length; at += 16)
      if (vector.readBigUInt64LE(at) === wanted) return Number(vector.readBigUInt64LE(at + 8));
    return 0;
  };
  const headers = Array.from({ length: given(AT.PHNUM) }, (_, place) => given(AT.PHDR) + 56 * place);
  const [own, dynamic] = [PT.PHDR, PT.DYNAMIC].map((type) => headers.find((at) => memory.readInt(at) === type));
  if (own === undefined || dynamic === undefined) return [];
  let entry = given(AT.PHDR) - memory.readWord(own + 16) + memory.readWord(dynamic + 16);
  while (![0, DT_DEBUG].includes(memory.readWord(entry))) entry += 16;
  const names: string[] = [];
  for (
    let link = memory.readWord(memory.readWord(entry + 8) + 8);
    link !== 0 && names.length < librariesMax;
    link = memory.readWord(link + 24)
  )
    names.push(memory.readText(memory.readWord(link + 8)));
  return names;
}

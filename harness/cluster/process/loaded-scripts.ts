/** An interpreter closes a script when it has read it, but keeps its path for stack traces. So its memory tells which it has loaded. */
import { closeSync, openSync, readSync, realpathSync } from 'node:fs';
import { fileTextOrNull, orElse } from '#foundation';

/** If it is set, each local node is asked for its scripts. That takes some tenths of a second. */
export const listsScriptsVariable = 'BALLOTPROOF_LISTS_SCRIPTS';

/** A private, writable mapping in /proc/PID/smaps, with its addresses and the kilobytes of it that were written. */
const mapping = /^(\w+)-(\w+) rw-p [^]*?^Anonymous: +(\d+)/gm;
const ending = /\.(?:[cm]?[jt]s(?!on)|py|rb|php|p[lm]|lua)/g;
/** The characters of a path. The bytes of UTF-8 are among them. */
const inPath = /[\w ./@+~\x80-\xff-]/;
const bytes = { ofPath: 512, ofPiece: 2 ** 22, inAll: 2 ** 29 } as const;

export function listsScripts(): boolean {
  return process.env[listsScriptsVariable] !== undefined;
}

/** The real paths of the scripts that a process names in its memory, except in its variables. Empty: the system does not show that. */
export function loadedScripts(pid: number): readonly string[] {
  const variables = fileTextOrNull(`/proc/${pid}/environ`) ?? '';
  const names = new Set<string>();
  for (const text of memoryOf(pid))
    for (const { index, 0: end } of text.matchAll(ending)) {
      let start = index;
      while (start > 0 && index - start < bytes.ofPath && inPath.test(text.charAt(start - 1))) start--;
      const slash = text.slice(start, index).indexOf('/');
      if (slash >= 0) names.add(Buffer.from(text.slice(start + slash, index + end.length), 'latin1').toString());
    }
  const paths = [...names].filter((name) => !variables.includes(name));
  return [...new Set(paths.flatMap((name) => orElse(() => [realpathSync.native(name)], [])))];
}

/** The pieces overlap, so that each path is whole in one of them. */
function* memoryOf(pid: number): Generator<string> {
  const file = orElse(() => openSync(`/proc/${pid}/mem`, 'r'), null);
  if (file === null) return;
  const piece = Buffer.allocUnsafe(bytes.ofPiece + bytes.ofPath);
  let left: number = bytes.inAll;
  try {
    for (const [, from, to, written] of (fileTextOrNull(`/proc/${pid}/smaps`) ?? '').matchAll(mapping)) {
      const [start, end] = [Number(`0x${from}`), Number(`0x${to}`)];
      // The stacks of threads, and reserves, are nearly empty.
      if (1024 * Number(written) < (end - start) / 100) continue;
      for (let at = start; at < end && left > 0; at += bytes.ofPiece) {
        const length = orElse(() => readSync(file, piece, 0, Math.min(piece.length, end - at), at), 0);
        left -= length;
        yield piece.toString('latin1', 0, length);
      }
    }
  } finally {
    closeSync(file);
  }
}

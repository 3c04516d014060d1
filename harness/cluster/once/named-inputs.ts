import { readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { orElse } from '#foundation';

const limits = { paths: 1000, scriptBytes: 2 ** 16 } as const;

/**
 * The files that a command in `folder` probably reads, because nobody sees the reads of a real process: those that it names, those in the
 * folders that it names, and those that its scripts name.
 */
export function namedInputs(command: string, folder: string): readonly string[] {
  const found = new Set<string>();
  const add = (path: string, mayBeFolder: boolean): void => {
    const status = found.has(path) || found.size >= limits.paths ? null : orElse(() => statSync(path), null);
    const isOwn = path.startsWith(`${folder}/`);
    if (status?.isFile() === true) {
      found.add(path);
      if (isOwn && status.size <= limits.scriptBytes)
        addNamed(
          orElse(() => readFileSync(path, 'utf8'), ''),
          [folder, dirname(path)],
        );
    } else if (status?.isDirectory() === true && isOwn && mayBeFolder) {
      found.add(path);
      for (const name of orElse(() => readdirSync(path), [])) add(join(path, name), false);
    }
  };
  const addNamed = (text: string, bases: readonly string[]): void => {
    for (const word of new Set(text.match(/[\p{L}\d_./@+-]+/gu)))
      for (const base of new Set(bases)) add(resolve(base, word), true);
  };
  addNamed(command, [folder]);
  return [...found];
}

import { resolve } from 'node:path';
import { execa } from 'execa';
import { helperPrograms, isReadable, OperatingError } from '#foundation';

/** `warnings`: a line for each package that this machine lacks. */
export type OwnPrograms = Readonly<{ files: readonly string[]; warnings: readonly string[] }>;

/** A program that is started without a PATH is looked for here. */
const defaultPath = '/usr/bin:/bin';

/**
 * The files of the programs that Ballotproof starts on a worker, and the libraries of those, of Node and of its `addons`. A worker has Node in
 * its image. `paths`: the lists of folders in which programs are looked for. @throws OperatingError
 */
export async function ownPrograms(
  addons: readonly string[],
  paths: readonly string[] = [process.env['PATH'] ?? '', defaultPath],
): Promise<OwnPrograms> {
  const programs = new Set(['/bin/sh']);
  const lacking = new Map<string, readonly string[]>();
  for (const [name, from] of Object.entries(helperPrograms)) {
    const found = paths.flatMap(
      (path) =>
        path
          .split(':')
          .map((folder) => resolve(folder, name))
          .find(isReadable) ?? [],
    );
    for (const file of found) programs.add(file);
    // Only a program that runs from its Java source needs javac, and its run says so.
    if (found.length === 0 && name !== 'javac') lacking.set(from, [...(lacking.get(from) ?? []), name]);
  }
  const { stdout, code } = await execa('ldd', [process.execPath, ...programs, ...addons], { reject: false });
  if (code === 'ENOENT') throw new OperatingError('KUBERNETES_FAILED', 'the "ldd" command is not on the PATH.');
  const libraries = Array.from(stdout.matchAll(/(\/\S+) \(0x/g), ([, path = '']) => path);
  const warnings = [...lacking].map(
    ([from, names]) =>
      `this machine lacks ${names.join(', ')}, so the workers do too. Install ${from}, or they may test less.`,
  );
  return { files: [...programs, ...libraries, '/etc/ld.so.cache'], warnings };
}

import { dirname, join, relative } from 'node:path';
import { fileHash, plainHash } from '#foundation';
import { definitionPlace } from '#harness/stored';

/** Only one of two checkouts may have these, and they are no part of a change. */
const installed = /(?:^|\/)(?:node_modules|site-packages|\.[^/]+)\//;

/**
 * The files of the tested project that differ from those at the same place beside the baseline, by their paths in that project.
 * `read`: the paths and hashes of files that runs have read.
 */
export async function changedFiles(
  read: readonly (readonly [string, string])[],
  { source, tested }: Readonly<{ source: string; tested: string }>,
): Promise<readonly string[]> {
  const [old, now] = [definitionPlace(source), definitionPlace(tested)];
  if (old === null || now === null) return [];
  const [oldFolder, folder] = [dirname(join(old.project, old.definition)), dirname(join(now.project, now.definition))];
  const found: string[] = [];
  for (const [path, digest] of read) {
    const name = relative(now.project, path);
    const isOfBaseline = old.project.startsWith(`${now.project}/`) && path.startsWith(`${old.project}/`);
    if (name.startsWith('../') || isOfBaseline) continue;
    const earlier = await fileHash(join(oldFolder, relative(folder, path))).catch(() => null);
    const isNew = !installed.test(name) && (old.project !== now.project || path.startsWith(`${folder}/`));
    if (earlier === null ? isNew : earlier !== (await plainHash(path, digest))) found.push(name);
  }
  return found;
}

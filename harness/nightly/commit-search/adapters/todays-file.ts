/** A tool may have the path of the user's checkout in its own settings, as after `pip install -e`. Then a commit runs today's code. */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { orElse } from '#foundation';
import { isWithin } from '#harness/cluster';

/** The commits get these from the checkout on purpose. */
const installed = /(?:^|\/)(?:node_modules|site-packages)\//;
/** Python does not open a source whose compiled form is fresh. */
const compiled = /\/__pycache__\/([^/.]+)\.[^/]*\.pyc$/;

/**
 * The first of the files that nodes have `read` which lies in the checkout `root`, although the commit in `tree` has another one or none. A file
 * that is not `tracked` counts only if the build has made its own. Returns its relative path.
 */
export function todaysFile(
  read: readonly string[],
  { root, tree, tracked }: Readonly<{ root: string; tree: string; tracked: readonly string[] }>,
): string | undefined {
  const isEqual = (name: string): boolean =>
    orElse(() => readFileSync(join(root, name)).equals(readFileSync(join(tree, name))), false);
  return read
    .flatMap((path) => orElse(() => [realpathSync(path.replace(compiled, '/$1.py'))], []))
    .filter((path) => isWithin(path, root) && statSync(path).isFile())
    .map((path) => relative(root, path))
    .filter((name) => tracked.includes(name) || (!installed.test(name) && existsSync(join(tree, name))))
    .find((name) => !isEqual(name));
}

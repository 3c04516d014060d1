import { delimiter, dirname, isAbsolute, join, relative } from 'node:path';
import { isWithin, realFolder } from '#harness/cluster';

const names = ['PATH', 'NODE_PATH', 'PYTHONPATH', 'CLASSPATH', 'LD_LIBRARY_PATH', 'RUBYLIB', 'PERL5LIB'];

/**
 * The variables whose folders lie in the user's checkout `root`, with the folders of `tree` in their place. `npx`, for one, puts the commands of
 * the workspaces on the `PATH`. A folder without any of the `tracked` files may have tools, so it stays behind its counterpart.
 */
export function searchPaths(
  variables: Readonly<Record<string, string | undefined>>,
  { root, tree, tracked }: Readonly<{ root: string; tree: string; tracked: readonly string[] }>,
): Readonly<Record<string, string>> {
  const moved = (entry: string): readonly string[] => {
    const real = isAbsolute(entry) ? realFolder(entry) : null;
    if (real === null || !isWithin(real, root)) return [entry];
    const path = relative(root, real);
    const [inTree, above] = [join(tree, path), join(dirname(tree), path.slice(path.indexOf('node_modules')))];
    if (/(?:^|\/)node_modules(?:\/\.bin)?$/.test(path)) return [inTree, above];
    const isTracked = path === '' || tracked.some((file) => `${file}/`.startsWith(`${path}/`));
    return isTracked ? [inTree] : [inTree, entry];
  };
  const { PWD: working } = variables;
  return Object.fromEntries([
    ...names.flatMap((name) => {
      const value = variables[name];
      return value === undefined ? [] : [[name, value.split(delimiter).flatMap(moved).join(delimiter)] as const];
    }),
    // A Compose file may mount `${PWD}`.
    ...(working === undefined ? [] : [['PWD', moved(working)[0] ?? working] as const]),
  ]);
}

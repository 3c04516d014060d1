import { lstatSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PrivateFolder } from '../../left-overs/private-folder.ts';
import { engineOrThrow } from '../engine.ts';
import { namespacePrefix, trimCacheMounts } from './cache-mounts.ts';
import { builderVariables, digestOf, type Isolation, withStepKeys } from './isolated-build.ts';

/** `tree`: a temporary folder. `files`: the relative paths of the files of `commit` in it. `buildsImage`: the command surely uses Docker. */
export type Checkout = Readonly<{
  tree: string;
  commit: string;
  files: readonly string[];
  store: string;
  buildsImage: boolean;
}>;

/**
 * Does for a command of the user's what `isolatedBuild` does for our own builds. Nobody can add an argument to that command, so the
 * Dockerfiles of the checkout have the namespace in the ids of their cache mounts while `build` runs.
 */
export async function isolatedCheckout<Result>(
  { tree, commit, files, store, buildsImage }: Checkout,
  build: (variables: Isolation['variables']) => Promise<Result>,
): Promise<Result> {
  const namespace = `${namespacePrefix}${digestOf([tree, commit])}`;
  // A link may lead out of the checkout.
  const isFile = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false })?.isFile() === true;
  const candidates = files.filter((name) => /docker|containerfile/i.test(name)).map((name) => join(tree, name));
  const dockerfiles = candidates.filter(isFile).flatMap((path) => {
    // This encoding keeps each byte.
    const text = readFileSync(path, 'latin1');
    const keyed = withStepKeys(text, namespace);
    return keyed === text ? [] : { path, text, isolated: withMountIds(keyed, namespace) };
  });
  if (dockerfiles.length === 0 && !buildsImage) return build({});
  using folder = new PrivateFolder(tmpdir(), store);
  for (const { path, isolated } of dockerfiles) writeFileSync(path, isolated, 'latin1');
  try {
    return await build(builderVariables(folder.path, [namespace]));
  } finally {
    for (const { path, text } of dockerfiles) if (isFile(path)) writeFileSync(path, text, 'latin1');
    const engine = dockerfiles.length === 0 ? null : await engineOrThrow().catch(() => null);
    if (engine !== null) await trimCacheMounts(engine.docker, { kept: [], spent: [namespace] });
  }
}

/** A mount without an id is known by its target. */
function withMountIds(text: string, namespace: string): string {
  return text.replaceAll(/(?<=--mount=)(?:"[^"\n]*"|'[^'\n]*'|[\\`][ \t]*\r?\n|\S)+/g, (fields) => {
    if (!/\btype=["']?(?:cache|\$)/i.test(fields)) return fields;
    const id = /(?<=^|[,"'\n])id=/i;
    if (id.test(fields)) return fields.replace(id, `id=${namespace}/`);
    const [, target = ''] = /\b(?:target|dst|destination)=["']?([^,"'\s\\`]*)/i.exec(fields) ?? [];
    return `id=${namespace}/${target},${fields}`;
  });
}

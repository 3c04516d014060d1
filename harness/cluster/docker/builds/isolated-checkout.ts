import { lstatSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PrivateFolder } from '../../left-overs/private-folder.ts';
import { engineOrThrow } from '../engine.ts';
import { namespacePrefix, trimCacheMounts } from './cache-mounts.ts';
import { builderVariables, digestOf, type Isolation, keyFlag, withStepKeys } from './isolated-build.ts';

/** `tree`: a temporary folder. `files`: the relative paths of the files of `commit` in it. `buildsImage`: `command` surely uses Docker. */
export type Checkout = Readonly<{
  tree: string;
  commit: string;
  command: string;
  files: readonly string[];
  store: string;
  buildsImage: boolean;
}>;

/** The flags of a step that a program prints, as in `echo "RUN --mount=… make"`. */
const quotedStep = /(?<=(?:\b|\\n)RUN)(?: +--\S+)+/g;
const recipeBytesMax = 2 ** 20;

/**
 * Does for a command of the user's what `isolatedBuild` does for our own builds. Nobody can add an argument to that command, so the
 * cache mounts in its text and in the files of the checkout have the namespace in their ids while `build` runs. Any file may be a Dockerfile, or write one.
 */
export async function isolatedCheckout<Result>(
  { tree, commit, command, files, store, buildsImage }: Checkout,
  build: (command: string, variables: Isolation['variables']) => Promise<Result>,
): Promise<Result> {
  const namespace = `${namespacePrefix}${digestOf([tree, commit])}`;
  // A link may lead out of the checkout.
  const isFile = (path: string): boolean => {
    const status = lstatSync(path, { throwIfNoEntry: false });
    return status?.isFile() === true && status.size <= recipeBytesMax;
  };
  const dockerfiles = files
    .map((name) => join(tree, name))
    .filter(isFile)
    .flatMap((path) => {
      // This encoding keeps each byte.
      const text = readFileSync(path, 'latin1');
      const isolated = withOwnMounts(text, namespace);
      return isolated === text ? [] : { path, text, isolated };
    });
  const ownCommand = withOwnMounts(command, namespace);
  const hasMounts = dockerfiles.length > 0 || ownCommand !== command;
  if (!hasMounts && !buildsImage) return build(command, {});
  using folder = new PrivateFolder(tmpdir(), store);
  for (const { path, isolated } of dockerfiles) writeFileSync(path, isolated, 'latin1');
  try {
    return await build(ownCommand, builderVariables(folder.path, [namespace]));
  } finally {
    for (const { path, text } of dockerfiles) if (isFile(path)) writeFileSync(path, text, 'latin1');
    const engine = hasMounts ? await engineOrThrow().catch(() => null) : null;
    if (engine !== null) await trimCacheMounts(engine.docker, { kept: [], spent: [namespace] });
  }
}

/** Only a text gets them, because a binary file does not survive another length. */
function withOwnMounts(text: string, namespace: string): string {
  if (!text.includes('--mount=') || text.includes('\0')) return text;
  const keyed = withStepKeys(text, namespace).replaceAll(quotedStep, (flags) =>
    flags.includes(namespace) || !/\btype=cache\b/.test(flags) ? flags : ` ${keyFlag(namespace)}${flags}`,
  );
  return keyed === text ? text : withMountIds(keyed, namespace);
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

/** Scripts for the launcher of a container. Its shell is busybox, which prefers its own programs to those of the image. */
import { posix } from 'node:path';
import { scriptQuoted } from '#foundation';
import { sharedFile } from './node-pod.ts';

type Variables = Readonly<Record<string, string>>;

/** Becomes `command`, with only these variables and those that a container engine adds. */
export function execScript([program = '', ...args]: readonly string[], variables: Variables): string {
  const assignments = Object.entries(variables).map(([name, value]) => `${name}=${value}`);
  const found = `"$(${findScript(program, variables)})"`;
  return `exec env -i "HOME=$HOME" "HOSTNAME=$(hostname)" ${words(assignments)} ${found} ${words(args)}`;
}

/** Prints the path of a program of the image. Fails if there is none that can be run. */
export function findScript(program: string, { PATH = '' }: Variables): string {
  return `PATH=${scriptQuoted(PATH)} which ${scriptQuoted(program)}`;
}

/** Copies the shared files of these paths into the container. */
export function copyScript(paths: readonly string[]): string {
  const copy = (path: string): string =>
    `mkdir -p ${words([posix.dirname(path)])}; rm -f ${words([path])}; cat ${words([sharedFile(path)])} >${words([path])}`;
  return ['set -e', ...paths.map(copy)].join('\n');
}

/** Packs those of the `data` paths that exist. `mounted`: files that cannot be replaced. */
export function packScript(archive: string, data: readonly string[], mounted: readonly string[]): string {
  const excluded = words(mounted.flatMap((path) => ['!', '-path', path.slice(1)]));
  return [
    `set -e -o pipefail; cd /; rm -f ${archive}`,
    `for path in ${words(data.map((path) => posix.relative('/', path)))}; do [ ! -e "$path" ] || set -- "$@" "$path"; done`,
    `[ $# = 0 ] || find "$@" ${excluded} | cpio -o -H newc >${archive}`,
  ].join('\n');
}

/** Replaces the content of the `data` paths by that of an archive. A folder that is mounted, or not the user's, stays. */
export function unpackScript(archive: string, data: readonly string[], mounted: readonly string[]): string {
  const kept = words(mounted.flatMap((path) => ['!', '-path', path]));
  return [
    'set -e; cd /',
    `for path in ${words(data.map((path) => posix.resolve('/', path)))}; do`,
    '  [ -e "$path" ] || continue',
    `  find "$path" ! -type d ${kept} -exec rm -f {} +`,
    '  find "$path" -depth -type d -exec rmdir {} + 2>/dev/null || true',
    'done',
    `[ ! -e ${archive} ] || cpio -idmu <${archive}`,
  ].join('\n');
}

function words(list: readonly string[]): string {
  return list.map(scriptQuoted).join(' ');
}

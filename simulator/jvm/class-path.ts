/** Where the classes of a JVM are. All results are paths of the supervisor. */
import { existsSync, readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import { orElse, perRun } from '#foundation';
import { folderOf } from '../code/program-functions.ts';
import type { Process } from '../processes/process.ts';
import { jarEntries } from './jar.ts';

/** By the origin of a root and the path of a jar. */
const manifestPaths = perRun(() => new Map<string, readonly string[]>());

/** The jars and folders that its command line names, and those that their manifests name, in the order in which it searches them. */
export function classPathOf(process: Process): readonly string[] {
  const { root } = process.host;
  const folder = readlinkSync(`${folderOf(process)}/cwd`);
  const found = new Set<string>();
  const add = (path: string): void => {
    const outside = orElse(() => root.outside(path, true), '');
    if (found.has(outside) || !existsSync(outside)) return;
    found.add(outside);
    const named = manifestPaths().get(`${root.origin}:${path}`) ?? orElse(() => namedInManifest(outside), []);
    manifestPaths().set(`${root.origin}:${path}`, named);
    for (const other of named) add(posix.resolve(posix.dirname(path), other));
  };
  for (const path of givenPaths(process).map((one) => posix.resolve(folder, one))) {
    const jarsIn = (parent: string): readonly string[] =>
      readdirSync(root.outside(parent, true)).flatMap((name) => (/\.jar$/i.test(name) ? `${parent}/${name}` : []));
    for (const one of path.endsWith('/*') ? orElse(() => jarsIn(posix.dirname(path)), []).toSorted() : [path]) add(one);
  }
  return [...found];
}

/** The jar or folder that a URL of `Jvm.sources` leads to, or into; null: it leads to no file. */
export function sourcePath({ host }: Process, url: string): string | null {
  const path = /(?:file|nested):(?:\/\/)?(\/[^!]*)/.exec(url)?.[1];
  const outside = path === undefined ? '' : orElse(() => host.root.outside(decodeURIComponent(path), true), '');
  return existsSync(outside) ? outside : null;
}

function givenPaths(process: Process): readonly string[] {
  const words = Buffer.from(process.commandLine, 'latin1').toString().split('\0');
  const after = (pattern: RegExp): string | undefined => words.find((_, index) => pattern.test(words[index - 1] ?? ''));
  const valueIn = (texts: readonly string[], pattern: RegExp): string | undefined =>
    texts.find((text) => pattern.test(text))?.replace(pattern, '');
  const list =
    after(/^-jar$/) ??
    after(/^(?:-cp|-classpath|--class-path)$/) ??
    valueIn(words, /^(?:--class-path|-Djava\.class\.path)=/) ??
    valueIn(readFileSync(`${folderOf(process)}/environ`, 'utf8').split('\0'), /^CLASSPATH=/);
  return list?.split(':') ?? [];
}

function namedInManifest(jar: string): readonly string[] {
  const manifest = statSync(jar).isFile()
    ? jarEntries(readFileSync(jar)).get('META-INF/MANIFEST.MF')?.().toString()
    : '';
  const [, list = ''] = /^Class-Path: (.*)/im.exec(manifest?.replaceAll(/\r?\n /g, '') ?? '') ?? [];
  return (list.match(/\S+/g) ?? []).map((url) => decodeURIComponent(url.replace(/^file:/, '')));
}

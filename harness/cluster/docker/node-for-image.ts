import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { orElse, packageRoot } from '#foundation';
import { cachedPackage, nodePackage } from './linux-package.ts';

/** `libraries`: the shared libraries that the binary needs, except those of glibc, as name → path. */
export type NodeBinary = Readonly<{ binary: string; version: string; libraries: Readonly<Record<string, string>> }>;

/** They work only with the loader that they came with, and the image has its own. */
const glibc = /^(ld-|lib(c|m|mvec|dl|rt|pthread|util|resolv|anl)\.so)/;
const lddTimeoutMs = 10_000;

/** The Node binaries that may work in an image of `architecture`, best first: the running one, then one from an npm package, installed or in the cache. */
export async function nodesForImage(architecture: string): Promise<readonly NodeBinary[]> {
  const found = process.arch === architecture && usesGlibc() ? [[process.execPath, process.versions.node]] : [];
  const wanted = nodePackage(architecture);
  const manifest = packageFile(`${wanted.name}/package.json`) ?? join(cachedPackage(wanted), 'package.json');
  if (existsSync(manifest)) {
    const { version } = JSON.parse(await readFile(manifest, 'utf8')) as { version: string };
    const binary = join(dirname(manifest), 'bin/node');
    if (found[0]?.[0] !== binary) found.push([binary, version]);
  }
  return Promise.all(
    found.map(async ([binary = '', version = '']) => ({ binary, version, libraries: await librariesOf(binary) })),
  );
}

/** How to get a Node that works in the image. */
export function nodeRemedy(architecture: string): string {
  return `run "npm install --no-save --force node-linux-${architecture}@24"`;
}

/** The libraries in the output of `ldd`, except those of glibc. */
export function librariesIn(printed: string): NodeBinary['libraries'] {
  const found = Array.from(printed.matchAll(/^\s*([^\s/]+) => (\/.*) \(0x[0-9a-f]+\)$/gm));
  return Object.fromEntries(found.flatMap(([, name = '', path = '']) => (glibc.test(name) ? [] : [[name, path]])));
}

/** None if this machine cannot load the binary. The image may still have all that it needs. */
async function librariesOf(binary: string): Promise<NodeBinary['libraries']> {
  const listed = await execa('ldd', [binary], { timeout: lddTimeoutMs }).catch(() => null);
  return librariesIn(listed?.stdout ?? '');
}

function usesGlibc(): boolean {
  Object.assign(process.report, { excludeNetwork: true }); // otherwise the report looks up the names of all peers
  const { header } = process.report.getReport() as { header: { glibcVersionRuntime?: string } };
  return process.platform === 'linux' && header.glibcVersionRuntime !== undefined;
}

function packageFile(specifier: string): string | null {
  return orElse(() => createRequire(packageRoot).resolve(specifier), null);
}

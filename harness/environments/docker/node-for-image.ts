import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { OperatingError, packageRoot } from '#foundation';

export type NodeBinary = Readonly<{ binary: string; version: string }>;

/**
 * The Node binary for an image of `architecture`: the running one if it is compatible, otherwise one from an npm package.
 * @throws OperatingError IMAGE_NOT_BUILT, which names the package, when it is not installed
 */
export async function nodeForImage(architecture: string): Promise<NodeBinary> {
  if (process.arch === architecture && isPortable()) {
    return { binary: process.execPath, version: process.versions.node };
  }
  const name = `node-linux-${architecture}`;
  const manifest = packageFile(`${name}/package.json`);
  if (manifest === null) {
    throw new OperatingError(
      'IMAGE_NOT_BUILT',
      `the image needs Node for linux ${architecture}: run "npm install --no-save --force ${name}@24".`,
    );
  }
  const { version } = JSON.parse(await readFile(manifest, 'utf8')) as { version: string };
  return { binary: join(dirname(manifest), 'bin/node'), version };
}

/** Whether this Node is one file that runs on Debian: built for Linux with glibc, and without a libnode beside it. */
function isPortable(): boolean {
  Object.assign(process.report, { excludeNetwork: true }); // otherwise the report looks up the names of all peers
  const { header } = process.report.getReport() as { header: { glibcVersionRuntime?: string } };
  const { node_shared: isShared } = process.config.variables as { node_shared?: boolean };
  return process.platform === 'linux' && header.glibcVersionRuntime !== undefined && isShared !== true;
}

function packageFile(specifier: string): string | null {
  try {
    return createRequire(packageRoot).resolve(specifier);
  } catch {
    return null;
  }
}

import { chmod, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { pack } from 'tar-stream';
import type { ClusterNode, ContainerSetup } from '#ports';
import type { NodeFiles } from '../node-files.ts';

/** The directory of the node on this machine, as the container sees it. */
export const directoryInside = '/node';

const scriptName = 'start.sh';
const logInside = `${directoryInside}/node.log`;

/** A container of a system that brings its own image. Its servers may change users and owners, as on any machine. */
export function ownImageOptions(
  setup: ContainerSetup,
  node: ClusterNode,
  { directory }: NodeFiles,
): Pick<Docker.ContainerCreateOptions, 'Entrypoint' | 'Cmd' | 'Env' | 'HostConfig'> {
  const hasScript = setup.script(node, 'first') !== null;
  return {
    // The script is rewritten for each start. Without one the image starts by itself, and the engine keeps its output.
    ...(hasScript && {
      Entrypoint: ['/bin/sh', '-c', `exec /bin/sh ${directoryInside}/${scriptName} >>${logInside} 2>&1`],
      Cmd: [],
    }),
    Env: Object.entries(setup.environment(node)).map(([variable, value]) => `${variable}=${value}`),
    HostConfig: {
      Binds: [`${directory}:${directoryInside}:z`],
      LogConfig: hasScript ? { Type: 'none', Config: {} } : { Type: 'json-file', Config: { 'max-size': '10m' } },
    },
  };
}

/** Copies the files of a definition into a container that has not started yet. */
export async function copyFiles(container: Docker.Container, files: Readonly<Record<string, string>>): Promise<void> {
  const entries = Object.entries(files);
  if (entries.length === 0) return;
  const archive = pack();
  for (const [path, text] of entries) archive.entry({ name: path.replace(/^\/+/, ''), mode: 0o644 }, text);
  archive.finalize();
  const chunks: Buffer[] = [];
  for await (const chunk of archive) chunks.push(Buffer.from(chunk as Uint8Array));
  await container.putArchive(Buffer.concat(chunks), { path: '/' });
}

/** Prepares the next start: the script that the container runs, and a log that any user of the container may append to. */
export async function writeScript({ directory, log }: NodeFiles, script: string): Promise<void> {
  await writeFile(join(directory, scriptName), `${script}\n`);
  await writeFile(log, '', { flag: 'a' });
  await chmod(log, 0o666);
}

import { chmod, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { pack } from 'tar-stream';
import { hiddenSecrets } from '#foundation';
import type { ClusterNode, ContainerSetup } from '#ports';
import type { NodeFiles } from '../node-files.ts';

/** The directory of the node on this machine, as the container sees it. */
export const directoryInside = '/node';

const scriptName = 'start.sh';
const logInside = `${directoryInside}/node.log`;
/** Outside the run's directory, because a script may contain secrets. */
const privateScript = '/.ballotproof-start.sh';

/** The size overrides the engine's default, which may rotate a log. */
const wholeLog = { Type: 'json-file', Config: { 'max-size': '1000g' } };

/** A container of a system that brings its own image. Its servers may change users and owners, as on any machine. */
export function ownImageOptions(
  setup: ContainerSetup,
  node: ClusterNode,
  { directory }: NodeFiles,
): Pick<Docker.ContainerCreateOptions, 'Entrypoint' | 'Cmd' | 'Env' | 'HostConfig'> {
  const script = setup.script(node, 'first');
  // A script is rewritten for each start.
  const shell = hasSecrets(setup)
    ? `exec /bin/sh ${privateScript} 2>&1`
    : `exec /bin/sh ${directoryInside}/${scriptName} >>${logInside} 2>&1`;
  return {
    ...(script !== null && {
      Entrypoint: typeof script === 'string' ? ['/bin/sh', '-c', shell] : [...script],
      Cmd: [],
    }),
    Env: Object.entries(setup.environment(node)).map(([variable, value]) => `${variable}=${value}`),
    HostConfig: {
      Binds: [`${directory}:${directoryInside}:z`],
      LogConfig: engineKeepsOutput(setup, node) ? wholeLog : { Type: 'none', Config: {} },
    },
  };
}

/** Whether the output goes to the engine instead of the node's log. Redirecting it needs a shell, and would store secrets. */
export function engineKeepsOutput(setup: ContainerSetup, node: ClusterNode): boolean {
  return hasSecrets(setup) || typeof setup.script(node, 'first') !== 'string';
}

function hasSecrets({ secrets = {} }: ContainerSetup): boolean {
  return Object.keys(secrets).length > 0;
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
export async function writeScript(
  container: Docker.Container,
  { setup, files, script }: Readonly<{ setup: ContainerSetup; files: NodeFiles; script: string }>,
): Promise<void> {
  await writeFile(join(files.directory, scriptName), hiddenSecrets(`${script}\n`, setup.secrets ?? {}));
  if (hasSecrets(setup)) return copyFiles(container, { [privateScript]: `${script}\n` });
  await writeFile(files.log, '', { flag: 'a' });
  await chmod(files.log, 0o666);
}

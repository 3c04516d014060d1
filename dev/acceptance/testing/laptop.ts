import { appendFileSync, chmodSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished } from 'vitest';
import { engineOrThrow } from '#harness/cluster';
import { baseImages } from '#harness/cluster/testing';
import { asNobody, nobody, withoutUserNamespaces } from '../../../cli/testing/laptop-user.ts';
import { type ProgramResult, projectDirectory, type Shell } from './shell.ts';

/** A project with the installed package and the example systems. Its user has Docker, but neither root nor user namespaces. */
export type Laptop = Readonly<{
  project: string;
  /** Runs a shell command in the project, as the manual or an answer shows it, and checks its exit status. */
  run: (command: string, ...statuses: readonly number[]) => Promise<ProgramResult>;
}>;

/** After the test, it checks that the user has left no container, and removes the project. */
export async function openLaptop(shell: Shell): Promise<Laptop> {
  // The checkout may be in a folder that only root can read.
  const home = mkdtempSync(join(tmpdir(), 'ballotproof-laptop-'));
  const project = join(home, 'project');
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  onTestFinished(async () => expect(await containersOf(project)).toEqual([]));
  await install(home, project);

  const variables = [`PATH=${home}/bin:/usr/local/bin:/usr/bin:/bin`, `HOME=${home}`, `BASE=${baseImages.own}`];
  const asUser = [...withoutUserNamespaces, ...asNobody(), 'env', '-i', ...variables];
  const run: Laptop['run'] = async (command, ...statuses) => {
    const line = command.replace(/^npx ballotproof /, 'node_modules/.bin/ballotproof ');
    const result = await shell.run([...asUser, 'sh', '-c', `exec ${line}`], { cwd: project });
    expect(statuses, `${command}\n${result.stdout}\n${result.stderr}`).toContain(result.status);
    return result;
  };
  expect((await run('id --user', 0)).stdout).toBe(String(nobody));
  expect((await run('unshare --user true', 1)).stderr).toContain('Operation not permitted');
  return { project, run };
}

/** Writes `cached.yaml`, which has the store of the tutorial in an image. */
export function addCachedStore({ project }: Laptop): void {
  const server = join(project, 'cached-kv/server.py');
  writeFileSync(server, readFileSync(server, 'utf8').replace('("127.0.0.1", ', '("0.0.0.0", '));
  cpSync(join(project, 'my-kv/Dockerfile'), join(project, 'cached-kv/Dockerfile'));
  const definition = join(project, 'cached.yaml');
  const image = 'dockerfile: ./cached-kv\ncommand: exec python3 /server.py {node} {port} {nodes} /tmp\nport: 8080\n';
  writeFileSync(definition, image);
  appendFileSync(definition, 'register:\n  read: GET /kv/{key}\n  write: PUT /kv/{key} {value}\n');
}

/** The fix of the tutorial. */
export const fixOfCachedStore = "sed -i '/key in cache/,+1d' cached-kv/server.py";

async function install(home: string, project: string): Promise<void> {
  cpSync(join(projectDirectory, 'examples/systems'), project, { recursive: true });
  cpSync(process.execPath, join(home, 'bin/node'));
  writeFileSync(join(project, 'package.json'), '{ "private": true }');
  await execa(process.execPath, ['bin/ballotproof.mjs', '--version'], { cwd: projectDirectory }); // renews the bundles
  const packed = await execa('npm', ['pack', '--ignore-scripts', '--pack-destination', home], {
    cwd: projectDirectory,
  });
  await execa('npm', ['install', '--prefer-offline', join(home, packed.stdout.trim())], { cwd: project });
  await execa('chown', ['--recursive', `${nobody}:${nobody}`, home]);
  chmodSync(home, 0o755);
}

async function containersOf(project: string): Promise<readonly unknown[]> {
  const { docker } = await engineOrThrow();
  return docker.listContainers({ all: true, filters: { label: [`ballotproof.directory=${project}`] } });
}

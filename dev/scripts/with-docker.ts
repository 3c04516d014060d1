import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { openSync } from 'node:fs';
import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { $ } from 'zx';
import { awaitEngine } from './docker/await-engine.ts';
import { pluginFolder } from './docker/engine-programs.ts';
import { type OtherEngine, otherEngines } from './docker/other-engines.ts';

// `npm run docker:with -- ENGINE COMMAND...` runs a command with another engine than that of `npm run docker:setup`, which has to answer. The engine
// and the command get namespaces of their own, without a way to other machines, and all ends with the command. Needs root. The exit status
// is that of the command.

const baseImage = 'ballotproof-base:bookworm';
const folderVariable = 'BALLOTPROOF_ENGINE_FOLDER';

const [name = '', file, ...args] = process.argv.slice(2);
const prepare = otherEngines[name];
if (prepare === undefined || file === undefined) {
  console.error(`Usage: npm run docker:with -- ${Object.keys(otherEngines).join('|')} COMMAND...`);
  process.exit(254);
}
const inner = process.env[folderVariable];
const engine = await prepare();
process.exitCode = await (inner === undefined ? inNamespaces() : besideEngine(engine, inner, file));

async function inNamespaces(): Promise<number> {
  const folder = await mkdtemp(join(tmpdir(), 'ballotproof-engine-'));
  try {
    await $`docker save --output ${join(folder, 'base.tar')} ${baseImage}`;
    const own = ['--net', '--mount', '--pid', '--mount-proc', '--kill-child'];
    const env = { ...process.env, [folderVariable]: folder };
    const child = spawn('unshare', [...own, 'tini', '--', ...process.argv], { stdio: 'inherit', env });
    for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => child.kill('SIGKILL'));
    return ((await once(child, 'exit'))[0] as number | null) ?? 255;
  } finally {
    await rm(folder, { recursive: true, force: true, maxRetries: 10 });
  }
}

async function besideEngine({ bin, plugins, settings }: OtherEngine, folder: string, command: string): Promise<number> {
  await $`ip link set lo up`;
  // The engine finds its bridges in sysfs, and the rest of /sys has to stay for the control groups.
  const sysfs = join(folder, 'sys');
  await $`mkdir ${sysfs} && mount -t sysfs sysfs ${sysfs}`;
  for (const part of ['class/net', 'devices/virtual/net']) await $`mount --bind ${join(sysfs, part)} /sys/${part}`;
  await mkdir(pluginFolder, { recursive: true });
  for (const place of ['/run', pluginFolder]) await $`mount -t tmpfs -o mode=755 tmpfs ${place}`;
  await $`mount --make-rshared /`;
  for (const [plugin, path] of Object.entries(plugins)) await symlink(path, join(pluginFolder, plugin));
  delete process.env[folderVariable];
  process.env['PATH'] = [bin, process.env['PATH']].join(delimiter);

  const [config, log] = [join(folder, 'daemon.json'), join(folder, 'dockerd.log')];
  await writeFile(config, JSON.stringify({ 'data-root': join(folder, 'data'), ...settings }));
  const output = openSync(log, 'a');
  const daemon = spawn('dockerd', ['--config-file', config], { stdio: ['ignore', output, output] });
  const ended = once(daemon, 'exit');
  try {
    await awaitEngine(() => $`tail -n 5 ${log}`);
    await $`docker load --input ${join(folder, 'base.tar')}`;
    return ((await once(spawn(command, args, { stdio: 'inherit' }), 'exit'))[0] as number | null) ?? 255;
  } finally {
    daemon.kill();
    await Promise.race([ended, setTimeout(30_000, null, { ref: false })]);
    daemon.unref();
  }
}

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { onTestFinished } from 'vitest';
import { orElse } from '#foundation';

const root = join(import.meta.dirname, '../..');

/** `folder`: its working folder. `ended`: its status or signal. `left`: the processes that it has started and that still run. */
export type WatchedCommand = Readonly<{
  folder: string;
  kill(signal: NodeJS.Signals): void;
  stderr(): string;
  ended: Promise<number | string>;
  left(): readonly string[];
}>;

/** Starts a command in a new working folder, on a correct store of one node. With `isStuck`, its client says "stuck" and loops for ever. */
export function watchedCommand(
  line: string,
  { isStuck = false }: Readonly<{ isStuck?: boolean }> = {},
): WatchedCommand {
  const top = mkdtempSync(join(tmpdir(), 'ballotproof-guarded-'));
  const [folder, system] = [join(top, 'work'), join(top, 'store.mjs')];
  mkdirSync(folder);
  writeFileSync(
    system,
    `import { writeSync } from 'node:fs';
    import { defineSystem } from '${pathToFileURL(join(root, 'dist/definitions/index.js')).href}';
    const ask = async ({ address, port }, method, key, body) =>
      (await fetch(\`http://\${address}:\${port}/kv/\${key}\`, { method, body })).text();
    export default defineSystem({
      nodes: 1,
      process: ({ name, port, data }) =>
        \`exec python3 ${join(root, 'examples/systems/my-kv/server.py')} \${name} \${port} 127.0.0.1:\${port} '\${data}'\`,
      ready: (at) => ask(at, 'GET', 'ready').then(() => true),
      without: ['cas'],
      workloads: {
        register: (at) => ({
          async perform(f, value, key) {
            if (${isStuck}) for (writeSync(2, 'stuck\\n'); ; );
            return f === 'write' ? ask(at, 'PUT', key, String(value)) : JSON.parse((await ask(at, 'GET', key)) || 'null');
          },
        }),
      },
    });`,
  );
  const args = [join(root, 'bin/ballotproof.mjs'), ...line.split(' '), '--system', system];
  const env = { ...process.env, STARTED_IN: basename(top) };
  const child = spawn(process.execPath, args, { cwd: folder, env, stdio: ['ignore', 'ignore', 'pipe'] });
  let stderr = '';
  child.stderr.on('data', (chunk) => void (stderr += String(chunk)));
  const ended = once(child, 'close').then(([code, signal]): number | string => code ?? signal);
  const isOwn = (pid: string): boolean =>
    orElse(() => readFileSync(`/proc/${pid}/environ`, 'latin1').includes(`STARTED_IN=${env.STARTED_IN}`), false);
  const left = (): readonly string[] => readdirSync('/proc').filter((pid) => /^\d+$/.test(pid) && isOwn(pid));
  onTestFinished(async () => {
    for (const pid of left()) orElse(() => process.kill(Number(pid), 'SIGKILL'), false);
    await ended;
    rmSync(top, { recursive: true, force: true, maxRetries: 5 });
  });
  return { folder, kill: (signal) => void child.kill(signal), stderr: () => stderr, ended, left };
}

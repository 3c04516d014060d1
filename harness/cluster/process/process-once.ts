import { execFile } from 'node:child_process';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { invariant } from '#foundation';
import { finishOnce } from '../once/finish-once.ts';
import { namedInputs } from '../once/named-inputs.ts';
import { loneStart, onceKey } from '../once/once-key.ts';
import { type OnceResult, OnceResults, stampOf } from '../once/once-results.ts';
import { writeStartFiles } from '../prepared-command.ts';
import { freePort } from './local-ports.ts';
import type { ProcessDriverParts } from './process-driver.ts';
import { signalProcess, spawnNode } from './spawn-node.ts';

/** `data`: the node's data directory. `pids` finds the processes that have the variables `marks`. */
type OnceParts = Pick<ProcessDriverParts, 'node' | 'system' | 'setup' | 'owned' | 'folders'> &
  Readonly<{ data: string; marks: Readonly<Record<string, string>>; pids: () => readonly number[] }>;

type Result = OnceResult & Readonly<{ copy: string }>;

const results = new OnceResults<Result>();
const copyTimeoutMs = 600_000;

/** The folder with the result of `once` for a local process; null: it has no such step. @throws UsageError */
export async function processOnce(parts: OnceParts, signal?: AbortSignal): Promise<string | null> {
  const key = onceKey(parts.system, parts.node);
  return key === null ? null : (await results.get(key, (folder) => perform(parts, folder, signal))).copy;
}

/** The copy also has the owners and modes, even those of the folder itself. */
export async function copyData(from: string, to: string): Promise<void> {
  await promisify(execFile)('cp', ['-a', `${from}/.`, to], { timeout: copyTimeoutMs });
}

/** The step works in the node's own directory, because it may become a user who cannot reach `folder`. */
async function perform(parts: OnceParts, folder: string, signal?: AbortSignal): Promise<Result> {
  const { node, system, setup, owned, folders, data, marks, pids } = parts;
  const ports = [await freePort()];
  for (const _ of setup.portNames ?? []) ports.push(await freePort());
  const start = loneStart(system, node, { dataDirectory: data, filesFolder: join(folders.temporary, node), ports });
  const command = setup.once?.(start) ?? null;
  invariant(command !== null, 'a node with a key has a step');
  const named = namedInputs([...command.args, ...Object.values(command.env)].join(' '), command.folder);
  const before = named.map((path) => [path, stampOf(path)] as const);
  const [log, copy] = [join(folder, 'log'), join(folder, 'data')];
  writeStartFiles(setup, start);
  await mkdir(data, { recursive: true });
  try {
    const env = { ...command.env, ...owned.environment, ...marks };
    const step = await spawnNode({ ...command, node, env, secrets: system.secrets ?? {}, logPath: log, isGroup: true });
    owned.add(node, step.pid);
    const signalAll = (name: NodeJS.Signals): void => [-step.pid, ...pids()].forEach((pid) => signalProcess(pid, name));
    await finishOnce(
      step.exited,
      { node, files: { log }, signal: signalAll, saveLog: () => step.logged },
      system,
      signal,
    );
    await copyData(data, copy);
  } finally {
    await rm(data, { recursive: true, force: true, maxRetries: 3 });
  }
  // A file that has changed meanwhile is an output of the step.
  return { copy, inputs: new Map(before.filter(([path, stamp]) => stampOf(path) === stamp)) };
}

/**
 * Keeps what explains a failed test: the output of its commands, and the seeds and logs of its runs. It watches Node's own functions, because
 * tests start programs in many ways, and often remove a folder before their failure is known.
 */
import type { ChildProcess } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { orElse } from '../or-else.ts';

type Command = { line: string; status: string; stdout: string; stderr: string };
type RunFile = Readonly<{ path: string; changedMs: number; text: string }>;

const most = { commands: 4, plans: 5, logs: 6, lines: 25, characters: 3000, depth: 8 };

let commands: Command[] = [];
/** The temporary folders. Each has the files that it had at its removal. */
let folders = new Map<string, readonly RunFile[]>();

/** The evidence so far. It is empty if there was no command and no run. */
export function testEvidence(): string {
  const outputs = commands.map(
    ({ line, status, stdout, stderr }) => `$ ${line.slice(0, 1000)} (${status})${endOf(stdout)}${endOf(stderr)}`,
  );
  const files = newest([...folders].flatMap(([folder, removed]) => [...removed, ...runFiles(folder)]));
  return [...outputs, ...files.map(({ text }) => text)].join('\n');
}

/** Returns the function that forgets all evidence after this moment. */
export function markEvidence(): () => void {
  const before = { commands, folders: new Map(folders) };
  return () => void ({ commands, folders } = before);
}

function noteCommand(command: Command): void {
  commands = [...commands, command].slice(-most.commands);
}

// A helper publishes here each command that it runs in the process of the test.
subscribe('test-command', (message) => noteCommand(message as Command));

subscribe('child_process', (message) => {
  const child = (message as { process: ChildProcess }).process;
  child.once('spawn', () => {
    const command = { line: child.spawnargs.join(' '), status: 'still running', stdout: '', stderr: '' };
    noteCommand(command);
    child.once('exit', (code, signal) => void (command.status = signal ?? `status ${code}`));
    for (const name of ['stdout', 'stderr'] as const) {
      const stream = child[name];
      if (!stream) continue;
      // A listener for "data" would take the output away from a test that reads it later.
      const push = stream.push.bind(stream);
      stream.push = (chunk: Buffer | null, encoding): boolean => {
        command[name] = (command[name] + String(chunk?.slice(-most.characters) ?? '')).slice(-most.characters);
        return push(chunk, encoding);
      };
    }
  });
});

fs.mkdtempSync = new Proxy(fs.mkdtempSync, { apply: (...call) => noteFolder(Reflect.apply(...call)) });
fs.promises.mkdtemp = new Proxy(fs.promises.mkdtemp, { apply: (...call) => Reflect.apply(...call).then(noteFolder) });
fs.rmSync = readingFirst(fs.rmSync);
fs.promises.rm = readingFirst(fs.promises.rm);
fs.mkdtempDisposableSync = (prefix) => {
  const path = fs.mkdtempSync(prefix);
  const remove = (): void => fs.rmSync(path, { recursive: true, force: true });
  return { path, remove, [Symbol.dispose]: remove };
};
syncBuiltinESMExports();

function noteFolder(folder: string): string {
  folders.set(folder, []);
  return folder;
}

function readingFirst<T>(remove: (path: fs.PathLike, options?: fs.RmOptions) => T): typeof remove {
  return (path, options) => {
    if (typeof path === 'string' && folders.get(path)?.length === 0) folders.set(path, runFiles(path));
    return remove(path, options);
  };
}

function runFiles(folder: string, depth = 0): RunFile[] {
  if (depth > most.depth || folder.endsWith('/node_modules')) return [];
  const files = orElse(() => fs.readdirSync(folder, { withFileTypes: true }), []).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return runFiles(path, depth + 1);
    return entry.isFile() && /^(plan\.json|node\.log)$/.test(entry.name) ? orElse(() => [runFile(path)], []) : [];
  });
  return newest(files);
}

function runFile(path: string): RunFile {
  const { size, mtimeMs: changedMs } = fs.statSync(path);
  if (path.endsWith('.json'))
    return { path, changedMs, text: `Seed ${JSON.parse(fs.readFileSync(path, 'utf8')).seed}: ${path}` };
  const [file, end] = [fs.openSync(path, 'r'), Buffer.alloc(Math.min(size, most.characters))];
  fs.readSync(file, end, { position: size - end.length });
  fs.closeSync(file);
  return { path, changedMs, text: `The end of ${path}:${endOf(String(end))}` };
}

function newest(files: readonly RunFile[]): RunFile[] {
  const once = [...new Map(files.map((file) => [file.path, file])).values()];
  const sorted = once.toSorted((one, other) => one.changedMs - other.changedMs);
  const last = (ending: string, count: number): RunFile[] =>
    sorted.filter(({ path }) => path.endsWith(ending)).slice(-count);
  return [...last('.json', most.plans), ...last('.log', most.logs)];
}

/** Control characters are left out, because tools take a log with them for a binary file. */
function endOf(text: string): string {
  const lines = stripVTControlCharacters(text.slice(-most.characters)).match(/.+/g) ?? [];
  return ['', ...lines.slice(-most.lines).map((line) => line.replaceAll(/\p{Cc}/gu, ' '))].join('\n  | ');
}

import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { oneLine } from '#foundation';
import { usageIn } from '../checker-command.ts';

/** `said`: the beginning of its answer, or the end of its errors. */
export type Cost = Readonly<{ status: number; said: string; cpuMs: number; peakBytes: number }>;

/** Node does not tell what a child process has used. */
export const gnuTime = '/usr/bin/time';
export const root: string = join(import.meta.dirname, '../../..');
const limitSeconds = 600;

/** The source of a store on one node, which is cheap to simulate. With `forgets`, a pause makes it lose all values. */
export function tinySource({ forgets }: Readonly<{ forgets: boolean }>): string {
  const switches = { CRASHES_AT_START: 0, DROPS_WRITES: 0, LOSES_WRITES_IN_KILL: 0, FORGETS_IN_PAUSE: Number(forgets) };
  const lines = Object.entries(switches).map(([name, value]) => `#define ${name} ${value}\n`);
  return lines.join('') + readFileSync(join(root, 'cli/testing/tiny-store.c'), 'utf8');
}

export const tinyDefinition = `nodes: 1
process: exec ./server {port} {data}
build: cc -O1 -o server kv.c
register: { read: "GET /{key}", write: "PUT /{key} {value}" }
`;

/** Runs commands in one temporary folder, and makes their inputs there. An input that several rows need is made once. */
export class Workshop {
  readonly #folder: string;
  readonly #runs = new Map<string, string>();
  readonly #systems = new Map<boolean, string>();
  #folders = 0;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** `words`: those after `ballotproof`, or a program for Node with its arguments. Each call has an empty folder, and so an empty store. */
  async measure(words: readonly string[], cwd: string = this.newFolder()): Promise<Cost> {
    const program = words[0]?.endsWith('.mjs') === true ? [] : [join(root, 'bin/ballotproof.mjs')];
    const usage = join(this.#folder, 'usage');
    // No row needs containers, and "clean" must leave those of the machine alone.
    const env = { DOCKER_HOST: `unix://${join(this.#folder, 'no-engine')}` };
    const limited = ['timeout', '--foreground', '--kill-after=30', String(limitSeconds)];
    const { exitCode, stdout, stderr } = await execa(
      gnuTime,
      ['-f', '%U %S %M', '-o', usage, ...limited, process.execPath, ...program, ...words],
      { cwd, env, reject: false, stdin: 'ignore' },
    );
    const said = oneLine(stdout || stderr.slice(-300), 300);
    return { status: exitCode ?? 255, said, ...usageIn(readFileSync(usage, 'utf8')) };
  }

  newFolder(): string {
    this.#folders += 1;
    const path = join(this.#folder, String(this.#folders));
    mkdirSync(path);
    return path;
  }

  /** The path of a new file. */
  file(name: string, text: string): string {
    const path = join(this.newFolder(), name);
    writeFileSync(path, text);
    return path;
  }

  /** The definition of the compiled tiny store. */
  tinyStore(forgets = false): string {
    const known = this.#systems.get(forgets);
    if (known !== undefined) return known;
    const path = this.file('kv.yaml', tinyDefinition);
    execFileSync('cc', ['-O1', '-x', 'c', '-o', join(path, '../server'), '-'], { input: tinySource({ forgets }) });
    this.#systems.set(forgets, path);
    return path;
  }

  /** The directory of the run that a command has stored. @throws Error if the command has no verdict */
  async storedRun(words: readonly string[]): Promise<string> {
    const known = this.#runs.get(words.join(' '));
    if (known !== undefined) return known;
    const cwd = this.newFolder();
    const { status, said } = await this.measure(words, cwd);
    if (status > 1) throw new Error(`"${words.join(' ')}" ended with status ${status}: ${said}`);
    const path = realpathSync(join(cwd, 'store/latest'));
    this.#runs.set(words.join(' '), path);
    return path;
  }
}

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Call, type Ended, spawnBallotproof } from './start-ballotproof.ts';

/** Each bug has a trigger of its own, so a build may have any of them together. */
const switches = {
  /** It keeps up to 16 acknowledged writes in memory, and a kill loses them. */
  losesWritesInKill: 'LOSES_WRITES_IN_KILL',
  /** The first start after each kill aborts. The next start works, and has all data. */
  crashesAtStart: 'CRASHES_AT_START',
  /** After a pause of more than 250 ms, it has forgotten all values. */
  forgetsInPause: 'FORGETS_IN_PAUSE',
  /** It acknowledges each tenth write and drops it, without any fault. */
  dropsWrites: 'DROPS_WRITES',
} as const;

export type TinyBug = keyof typeof switches;

export type TinyStore = Disposable &
  Readonly<{
    folder: string;
    /**
     * Builds the store with `bugs` in the subfolder `name`, like one checkout of a project, and replaces an earlier build there. `lines` are
     * added to its definition, such as `restart: always`. Returns the path of the definition.
     */
    build(name: string, bugs: readonly TinyBug[], lines?: string): string;
    /** Runs a command, whose files go to `store` in the folder. */
    call(...words: readonly string[]): Promise<Ended>;
  }>;

/** A temporary folder for builds of tiny-store.c, which is cheap to simulate. A test needs the tags `simulator` and `cc`. */
export function tinyStore(call: Call = spawnBallotproof): TinyStore {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'ballotproof-tiny-')));
  return {
    folder,
    build: (name, bugs, lines = '') => build(join(folder, name), bugs, lines),
    call: (...words) => call(...words, '--store', join(folder, 'store')),
    [Symbol.dispose]: () => rmSync(folder, { recursive: true }),
  };
}

function build(folder: string, bugs: readonly string[], lines: string): string {
  mkdirSync(folder, { recursive: true });
  const flags = Object.entries(switches).map(([bug, macro]) => `-D${macro}=${Number(bugs.includes(bug))}`);
  execFileSync('cc', ['-O1', ...flags, '-o', join(folder, 'server'), join(import.meta.dirname, 'tiny-store.c')]);
  const definition = join(folder, 'tiny.yaml');
  const clients = 'register: { read: "GET /{key}", write: "PUT /{key} {value}" }';
  writeFileSync(definition, `nodes: 1\nprocess: exec ./server {port} {data}\n${clients}\n${lines}\n`);
  return definition;
}

import { execFileSync } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Call, type Ended, spawnBallotproof } from './start-ballotproof.ts';

export type CompactingStore = Disposable &
  Readonly<{
    /** It has the definition compacting.yaml. */
    folder: string;
    call(...words: readonly string[]): Promise<Ended>;
    /** A short simulated run with these further options. */
    run(options: string): Promise<Ended>;
    /** The directory of the last run. */
    latest(): string;
  }>;

const builds = { buggy: [], fixed: ['-DFIXED'], renamed: ['-Dsave_values=save_all'], late: ['-DFIXED', '-DLATE_EXIT'] };

/** Builds compacting-store.c in a folder of its own. `--set build=NAME` chooses among the builds. */
export function compactingStore(command: Call = spawnBallotproof): CompactingStore {
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-places-'));
  const [store, definition] = [join(folder, 'store'), join(folder, 'compacting.yaml')];
  const source = join(import.meta.dirname, 'compacting-store.c');
  for (const [name, flags] of Object.entries(builds))
    execFileSync('cc', ['-O2', ...flags, '-o', join(folder, name), source]);
  const clients = 'register: { read: "GET /{key}", write: "PUT /{key} {value}" }';
  writeFileSync(
    definition,
    `nodes: 1\nprocess: exec ./{build} {port} {data}\nsettings: { build: buggy }\n${clients}\n`,
  );
  const call = (...words: readonly string[]): Promise<Ended> => command(...words, '--store', store);
  const usual = 'run register --environment sim --seed 1 --time-limit 1 --nemesis-interval 0.3 --rate 40';
  return {
    folder,
    call,
    run: (options) => call(...`${usual} ${options}`.split(' '), '--system', definition),
    latest: () => realpathSync(join(store, 'latest')),
    [Symbol.dispose]: () => rmSync(folder, { recursive: true }),
  };
}
